package io.spike.server;

import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.classes;

import com.tngtech.archunit.core.importer.ImportOption;
import com.tngtech.archunit.junit.AnalyzeClasses;
import com.tngtech.archunit.junit.ArchTest;
import com.tngtech.archunit.lang.ArchRule;

@AnalyzeClasses(packages = "io.spike.server", importOptions = ImportOption.DoNotIncludeTests.class)
class ArchitectureTest {

  @ArchTest
  static final ArchRule DEPENDS_ON_NO_SPECIFIC_SERVER = classes().should().onlyDependOnClassesThat()
      .resideInAnyPackage("java..", "org.jspecify..", "org.slf4j..", "ch.qos.logback..", "io.spike.server",
          "io.spike.store.crypto..", "io.spike.identity", "io.spike.identity.http", "io.spike.api..");
}
