package io.spike.sync;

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

  @ArchTest
  static final ArchRule IS_AN_ORDINARY_CLIENT = classes().should().onlyDependOnClassesThat().resideInAnyPackage(
      "java..", "javax.crypto..",
      "org.jspecify..", "org.slf4j..", "org.eclipse.jetty..", "io.prometheus..", "io.fabric8..", "io.spike.sync..",
      "io.spike.client",
      "io.spike.server", "io.spike.identity", "io.spike.identity.http", "io.spike.api..");
}
