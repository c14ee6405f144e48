package io.spike.cli;

import static com.tngtech.archunit.base.DescribedPredicate.not;
import static com.tngtech.archunit.core.domain.JavaClass.Predicates.belongToAnyOf;
import static com.tngtech.archunit.core.domain.JavaClass.Predicates.resideInAPackage;
import static com.tngtech.archunit.core.domain.JavaClass.Predicates.resideInAnyPackage;
import static com.tngtech.archunit.core.domain.JavaClass.Predicates.resideOutsideOfPackage;
import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.noClasses;
import static com.tngtech.archunit.library.dependencies.SlicesRuleDefinition.slices;

import com.tngtech.archunit.core.importer.Location;
import com.tngtech.archunit.junit.AnalyzeClasses;
import com.tngtech.archunit.junit.ArchTest;
import com.tngtech.archunit.junit.LocationProvider;
import com.tngtech.archunit.lang.ArchRule;
import io.spike.cli.backup.RaftExport;
import io.spike.nexus.backup.SurvivorBackup;
import io.spike.store.crypto.SecretBytes;
import java.nio.file.Path;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

@AnalyzeClasses(locations = ArchitectureTest.Modules.class)
class ArchitectureTest {

  /** Selecting by package would search every jar on the class path. */
  static final class Modules implements LocationProvider {
    @Override
    public Set<Location> get(Class<?> test) {
      return Stream.of("framework", "importers", "admin", ".")
          .map(module -> Location.of(Path.of(module, "target/classes"))).collect(Collectors.toSet());
    }
  }

  /** The pattern starts above {@code cli}, so that the root package is a slice too. */
  @ArchTest
  static final ArchRule PACKAGES_HAVE_NO_CYCLES = slices().matching("io.spike.(**)").should().beFreeOfCycles();

  /** The backup commands read a target or a stopped node's files, and run on the full class path. */
  @ArchTest
  static final ArchRule NO_DEPENDENCY_ON_SERVERS = noClasses().should().dependOnClassesThat(
      resideInAnyPackage("io.spike.nexus..", "io.spike.raft..")
          .and(not(resideInAnyPackage("io.spike.nexus.backup", "io.spike.nexus.restore"))));

  @ArchTest
  static final ArchRule ONLY_BACKUP_COMMANDS_READ_A_TARGET = noClasses()
      .that(resideOutsideOfPackage("io.spike.cli.backup.."))
      .should().dependOnClassesThat(resideInAPackage("io.spike.nexus.."));

  @ArchTest
  static final ArchRule ONLY_QUORUM_RECOVERY_READS_A_NODES_FILES = noClasses()
      .that(not(belongToAnyOf(RaftExport.class)))
      .should().dependOnClassesThat(belongToAnyOf(SurvivorBackup.class));

  /** Shards are held in {@link SecretBytes}, which belongs to the store module. */
  @ArchTest
  static final ArchRule STORE_IS_USED_ONLY_FOR_SECRET_BYTES_AND_BACKUPS = noClasses()
      .that(resideOutsideOfPackage("io.spike.cli.backup..")).should()
      .dependOnClassesThat(resideInAPackage("io.spike.store..").and(not(belongToAnyOf(SecretBytes.class))));

  /** The launcher gives quick commands a short class path and an AOT cache. The exceptions are in cli/admin. */
  @ArchTest
  static final ArchRule QUICK_COMMANDS_NEED_ONLY_THE_SHORT_CLASS_PATH = noClasses()
      .that().resideOutsideOfPackages("io.spike.cli.backup", "io.spike.cli.bootstrap", "io.spike.cli.init..",
          "io.spike.cli.keys")
      .should().dependOnClassesThat().resideInAnyPackage("io.spike.keeper..", "io.spike.server..",
          "io.spike.identity.http..",
          "io.spike.identity.dev..", "org.eclipse..", "io.spiffe..", "io.grpc..", "org.bouncycastle..", "ch.qos..",
          "org.rocksdb..", "org.apache.ratis..");

  /** The launcher adds these libraries only for login and secret diff. */
  @ArchTest
  static final ArchRule ONLY_LOGIN_AND_DIFF_NEED_THE_EXTRA_LIBRARIES = noClasses().that()
      .haveNameNotMatching(".*\\.(OidcProvider|BrowserFlow|DeviceFlow|CallbackServer|SecretDiff)(\\$.*)?").should()
      .dependOnClassesThat().haveNameMatching("(com\\.nimbusds|net\\.minidev|com\\.github\\.difflib|.*\\.LineDiff).*");
}
