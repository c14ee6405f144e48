package io.spike.dev;

import static com.tngtech.archunit.base.DescribedPredicate.not;
import static com.tngtech.archunit.core.domain.JavaClass.Predicates.belongToAnyOf;
import static com.tngtech.archunit.core.domain.JavaClass.Predicates.resideInAnyPackage;
import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.noClasses;

import com.tngtech.archunit.core.importer.ImportOption;
import com.tngtech.archunit.junit.AnalyzeClasses;
import com.tngtech.archunit.junit.ArchTest;
import com.tngtech.archunit.lang.ArchRule;
import io.spike.store.crypto.SecretBytes;

@AnalyzeClasses(packages = "io.spike.dev", importOptions = ImportOption.DoNotIncludeTests.class)
class ArchitectureTest {

  /** Servers run as child processes. Shards come from the Keepers as locked bytes. */
  @ArchTest
  static final ArchRule NO_SERVER_CODE_IS_LINKED = noClasses().should().dependOnClassesThat(
      resideInAnyPackage("io.spike.nexus..", "io.spike.raft..", "io.spike.store..")
          .and(not(belongToAnyOf(SecretBytes.class))));
}
