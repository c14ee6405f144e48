package io.spike.keeper;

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
  static final ArchRule USES_ONLY_CRYPTO_AND_FILES_FROM_STORE = classes().should().onlyDependOnClassesThat()
      .resideInAnyPackage("java..", "javax.net.ssl..", "javax.crypto..", "software.amazon.awssdk..", "org.jspecify..",
          "org.slf4j..", "org.eclipse.jetty..",
          "io.spike.server",
          "io.spike.keeper..", "io.spike.store.crypto..", "io.spike.store.files..", "io.spike.identity",
          "io.spike.identity.dns",
          "io.spike.identity.http", "io.spike.api..");
}
