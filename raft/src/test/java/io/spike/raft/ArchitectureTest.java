package io.spike.raft;

import static com.tngtech.archunit.base.DescribedPredicate.not;
import static com.tngtech.archunit.core.domain.JavaClass.Predicates.resideInAPackage;
import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.methods;
import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.noClasses;
import static com.tngtech.archunit.library.dependencies.SlicesRuleDefinition.slices;

import com.tngtech.archunit.base.DescribedPredicate;
import com.tngtech.archunit.core.domain.JavaClass;
import com.tngtech.archunit.core.domain.JavaMethod;
import com.tngtech.archunit.core.importer.ImportOption;
import com.tngtech.archunit.junit.AnalyzeClasses;
import com.tngtech.archunit.junit.ArchTest;
import com.tngtech.archunit.lang.ArchCondition;
import com.tngtech.archunit.lang.ArchRule;
import com.tngtech.archunit.lang.ConditionEvents;
import com.tngtech.archunit.lang.SimpleConditionEvent;

@AnalyzeClasses(packages = "io.spike", importOptions = ImportOption.DoNotIncludeTests.class)
class ArchitectureTest {

  @ArchTest
  static final ArchRule RATIS_STAYS_IN_THIS_MODULE = noClasses().that().resideOutsideOfPackage("io.spike.raft..")
      .should().dependOnClassesThat().resideInAPackage("org.apache.ratis..");

  @ArchTest
  static final ArchRule THIS_MODULE_KNOWS_ONLY_WHAT_LIES_BELOW = noClasses().that().resideInAPackage("io.spike.raft..")
      .should().dependOnClassesThat().resideInAnyPackage("io.spike.nexus..", "io.spike.client..", "io.spike.cli..",
          "io.spike.keeper..", "io.spike.server..", "org.rocksdb..", "org.eclipse.jetty..", "io.spiffe..", "org.bouncycastle..");

  /** Subpackages other than {@code model} are internal. */
  @ArchTest
  static final ArchRule OTHER_MODULES_USE_NO_INTERNAL_PACKAGE = noClasses().that()
      .resideOutsideOfPackages("io.spike.raft..", "io.spike.bench..")
      .should().dependOnClassesThat(
          resideInAPackage("io.spike.raft.*..").and(not(resideInAPackage("io.spike.raft.model"))));

  @ArchTest
  static final ArchRule PACKAGES_HAVE_NO_CYCLES = slices().matching("io.spike.(**)")
      .that(DescribedPredicate.describe("are in this module", slice -> slice.getNamePart(1).startsWith("raft")))
      .should().beFreeOfCycles();

  @ArchTest
  static final ArchRule NO_TYPE_OF_RATIS_IN_A_PUBLIC_SIGNATURE = methods().that().arePublic().and()
      .areDeclaredInClassesThat(DescribedPredicate.describe("are public for other modules",
          (JavaClass type) -> type.getPackageName().matches("io\\.spike\\.raft(\\.model)?")
              && type.getModifiers().contains(com.tngtech.archunit.core.domain.JavaModifier.PUBLIC)))
      .should(new ArchCondition<JavaMethod>("mention no type of Ratis") {
        @Override
        public void check(JavaMethod method, ConditionEvents events) {
          boolean clean = method.getAllInvolvedRawTypes().stream()
              .noneMatch(type -> type.getPackageName().startsWith("org.apache.ratis"));
          events.add(new SimpleConditionEvent(method, clean, method.getFullName()));
        }
      });
}
