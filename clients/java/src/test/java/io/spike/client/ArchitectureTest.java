package io.spike.client;

import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.classes;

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
      return Set.of(Location.of(Path.of("target/classes")));
    }
  }

  /** The package {@code integration} adapts optional libraries, and has its own rule. */
  @ArchTest
  static final ArchRule DEPENDS_ONLY_ON_API_AND_IDENTITY = classes().that()
      .resideOutsideOfPackage("io.spike.client.integration").should().onlyDependOnClassesThat()
      .resideInAnyPackage("java..", "javax.net.ssl..", "org.jspecify..", "io.spike.api..", "io.spike.identity",
          "io.spike.identity.dns",
          "io.spike.client", "io.spike.client.audit");

  @ArchTest
  static final ArchRule INTEGRATIONS_ADD_ONLY_THEIR_LIBRARIES = classes().should().onlyDependOnClassesThat()
      .resideInAnyPackage("java..", "javax.net.ssl..", "org.jspecify..", "io.spike.api..", "io.spike.identity",
          "io.spike.identity.dns",
          "io.spike.client..", "io.spiffe..", "com.codahale.metrics..");
}
