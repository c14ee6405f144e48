package io.spike.chaos;

import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.noClasses;

import com.tngtech.archunit.junit.AnalyzeClasses;
import com.tngtech.archunit.junit.ArchTest;
import com.tngtech.archunit.lang.ArchRule;

@AnalyzeClasses(packages = "io.spike.chaos")
class ArchitectureTest {

  /** The CLI's classes are on the class path only to order the build. */
  @ArchTest
  static final ArchRule USES_NO_SERVER_OR_CLI_CLASSES = noClasses().should().dependOnClassesThat()
      .resideInAnyPackage("io.spike.cli..", "io.spike.nexus..", "io.spike.raft..", "io.spike.store..",
          "io.spike.keeper..", "io.spike.server..", "io.spike.bench..");
}
