package io.spike.rotator;

import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.classes;

import com.tngtech.archunit.core.importer.ImportOption;
import com.tngtech.archunit.junit.AnalyzeClasses;
import com.tngtech.archunit.junit.ArchTest;
import com.tngtech.archunit.lang.ArchRule;

@AnalyzeClasses(packages = "io.spike.rotator", importOptions = ImportOption.DoNotIncludeTests.class)
class ArchitectureTest {

  @ArchTest
  static final ArchRule IS_AN_ORDINARY_CLIENT = classes().should().onlyDependOnClassesThat().resideInAnyPackage(
      "java..", "javax.net.ssl",
      "org.jspecify..", "org.slf4j..", "org.eclipse.jetty..", "io.prometheus..", "org.postgresql..", "org.mariadb..",
      "org.snakeyaml..", "io.spike.rotator..",
      "io.spike.client",
      "io.spike.server", "io.spike.identity", "io.spike.identity.http", "io.spike.api..");
}
