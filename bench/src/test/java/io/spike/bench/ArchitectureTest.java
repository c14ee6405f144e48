package io.spike.bench;

import static com.tngtech.archunit.core.domain.JavaClass.Predicates.belongToAnyOf;
import static com.tngtech.archunit.core.domain.JavaClass.Predicates.resideInAnyPackage;
import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.classes;

import com.tngtech.archunit.core.importer.ImportOption;
import com.tngtech.archunit.junit.AnalyzeClasses;
import com.tngtech.archunit.junit.ArchTest;
import com.tngtech.archunit.lang.ArchRule;
import io.spike.cli.command.Confirmation;
import io.spike.cli.context.DevFile;
import io.spike.cli.line.CommandException;
import io.spike.testkit.process.KubeApiServer;

@AnalyzeClasses(packages = "io.spike.bench", importOptions = ImportOption.DoNotIncludeTests.class)
class ArchitectureTest {

  /** The excluded packages measure components and baselines without a cluster. */
  @ArchTest
  static final ArchRule CLUSTER_BENCHMARKS_USE_NO_SERVER_CODE = classes().that()
      .resideOutsideOfPackages("..alone..", "..replay..", "..policy..", "..audit..", "..micro..", "..bare..",
          "..etcd..", "..growth..", "..http..")
      .should().onlyDependOnClassesThat(resideInAnyPackage(
          "java..", "javax.net.ssl..", "org.jspecify..", "org.HdrHistogram..", "tools.jackson.core..",
          "io.spike.bench..", "io.spike.client..", "io.spike.api..", "io.spike.identity..", "io.spike.dev..",
          "io.spike.cli.line..")
          .or(belongToAnyOf(CommandException.class, Confirmation.class, DevFile.class, KubeApiServer.class)));
}
