package io.spike.identity;

import static com.tngtech.archunit.core.domain.JavaClass.Predicates.resideInAnyPackage;
import static com.tngtech.archunit.core.domain.JavaClass.Predicates.resideOutsideOfPackages;
import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.noClasses;

import com.tngtech.archunit.base.DescribedPredicate;
import com.tngtech.archunit.core.domain.JavaClass;
import com.tngtech.archunit.core.importer.Location;
import com.tngtech.archunit.junit.AnalyzeClasses;
import com.tngtech.archunit.junit.ArchTest;
import com.tngtech.archunit.junit.LocationProvider;
import com.tngtech.archunit.lang.ArchRule;
import io.spike.api.Backoff;
import io.spike.api.platform.Platform;
import java.nio.file.Path;
import java.util.Set;

/** Confines heavy libraries to their packages, so that short-lived commands do not load them. */
@AnalyzeClasses(locations = ArchitectureTest.ThisModule.class)
class ArchitectureTest {

  /** Selecting by package would search every jar on the class path. */
  static final class ThisModule implements LocationProvider {
    @Override
    public Set<Location> get(Class<?> test) {
      return Set.of(Location.of(Path.of("target/classes")));
    }
  }

  @ArchTest
  static final ArchRule ONLY_DEV_SERVER_USES_GRPC_AND_BOUNCY_CASTLE = noClasses()
      .that().resideOutsideOfPackage("io.spike.identity.dev..")
      .should().dependOnClassesThat()
      .resideInAnyPackage("io.spiffe..", "org.bouncycastle..", "io.grpc..", "com.google.protobuf..", "tools.jackson..");

  @ArchTest
  static final ArchRule ONLY_SERVERS_USE_JETTY = noClasses()
      .that().resideOutsideOfPackage("io.spike.identity.http..")
      .should().dependOnClassesThat().resideInAnyPackage("org.eclipse.jetty..");

  @ArchTest
  static final ArchRule NOTHING_DEPENDS_ON_DEV_SERVER = noClasses()
      .that().resideOutsideOfPackage("io.spike.identity.dev..")
      .should().dependOnClassesThat().resideInAnyPackage("io.spike.identity.dev..");

  @ArchTest
  static final ArchRule HTTP2_DOES_NOT_DEPEND_ON_IDENTITIES = noClasses()
      .that().resideInAPackage("io.spike.identity.h2..")
      .should().dependOnClassesThat(resideInAnyPackage("io.spike.identity..", "org.slf4j..")
          .and(resideOutsideOfPackages("io.spike.identity.h2..")));

  @ArchTest
  static final ArchRule USES_ONLY_BACKOFF_AND_PLATFORM_FROM_THE_API = noClasses().should().dependOnClassesThat(
      JavaClass.Predicates.resideInAPackage("io.spike.api..")
          .and(DescribedPredicate.not(JavaClass.Predicates.belongToAnyOf(Backoff.class, Platform.class))));

  @ArchTest
  static final ArchRule DOES_NOT_DEPEND_ON_OTHER_MODULES = noClasses()
      .should().dependOnClassesThat(resideInAnyPackage("io.spike..", "org.apache.ratis..")
          .and(resideOutsideOfPackages("io.spike.identity..", "io.spike.api..")));
}
