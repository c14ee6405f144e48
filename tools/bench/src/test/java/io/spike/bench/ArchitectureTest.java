package io.spike.bench;

import static com.tngtech.archunit.core.domain.JavaClass.Predicates.belongToAnyOf;
import static com.tngtech.archunit.core.domain.JavaClass.Predicates.resideInAnyPackage;
import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.classes;

import com.tngtech.archunit.core.importer.Location;
import com.tngtech.archunit.junit.AnalyzeClasses;
import com.tngtech.archunit.junit.ArchTest;
import com.tngtech.archunit.junit.LocationProvider;
import com.tngtech.archunit.lang.ArchRule;
import io.spike.cli.command.Confirmation;
import io.spike.cli.context.DevFile;
import io.spike.cli.line.CommandException;
import io.spike.testkit.CpuLimit;
import io.spike.testkit.JwtSigner;
import io.spike.testkit.MinioServer;
import java.nio.file.Path;
import java.util.Set;

@AnalyzeClasses(locations = ArchitectureTest.ThisModule.class)
class ArchitectureTest {

  /** Selecting by package would search every jar on the class path. */
  static final class ThisModule implements LocationProvider {
    @Override
    public Set<Location> get(Class<?> test) {
      return Set.of(Location.of(Path.of("target/classes")));
    }
  }

  /** The excluded packages measure components without a cluster. */
  @ArchTest
  static final ArchRule CLUSTER_BENCHMARKS_USE_NO_SERVER_CODE = classes().that()
      .resideOutsideOfPackages("io.spike.bench.alone..", "io.spike.bench.replay..", "io.spike.bench.growth..",
          "io.spike.bench.http..")
      .should().onlyDependOnClassesThat(resideInAnyPackage(
          "java..", "javax.net.ssl..", "org.jspecify..", "org.HdrHistogram..", "tools.jackson.core..",
          "io.spike.bench..", "io.spike.client..", "io.spike.api..", "io.spike.identity..", "io.spike.dev..",
          "io.spike.cli.line..", "com.nimbusds..")
          .or(belongToAnyOf(CommandException.class, Confirmation.class, CpuLimit.class, DevFile.class, JwtSigner.class,
              MinioServer.class)));
}
