package io.spike.chaos;

import static com.tngtech.archunit.core.domain.JavaClass.Predicates.resideInAPackage;
import static com.tngtech.archunit.core.domain.JavaClass.Predicates.resideOutsideOfPackages;
import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.noClasses;

import com.tngtech.archunit.core.importer.Location;
import com.tngtech.archunit.junit.AnalyzeClasses;
import com.tngtech.archunit.junit.ArchTest;
import com.tngtech.archunit.junit.LocationProvider;
import com.tngtech.archunit.lang.ArchRule;
import java.nio.file.Path;
import java.util.Set;

@AnalyzeClasses(locations = ArchitectureTest.ThisModule.class)
class ArchitectureTest {

  /** Selecting by package would search every jar on the class path. */
  static final class ThisModule implements LocationProvider {
    @Override
    public Set<Location> get(Class<?> test) {
      return Set.of(Location.of(Path.of("target/classes")), Location.of(Path.of("target/test-classes")));
    }
  }

  /** Modules other than the client libraries and the test kit are on the class path only to order the build. */
  @ArchTest
  static final ArchRule USES_NO_SERVER_OR_CLI_CLASSES = noClasses().should().dependOnClassesThat(
      resideInAPackage("io.spike..").and(resideOutsideOfPackages("io.spike.chaos..", "io.spike.testkit..",
          "io.spike.client..", "io.spike.identity..", "io.spike.api..")));
}
