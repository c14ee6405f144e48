package io.spike.api;

import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.classes;
import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.noClasses;

import com.tngtech.archunit.core.importer.Location;
import com.tngtech.archunit.junit.AnalyzeClasses;
import com.tngtech.archunit.junit.ArchTest;
import com.tngtech.archunit.junit.LocationProvider;
import com.tngtech.archunit.lang.ArchRule;
import io.spike.api.endpoint.Endpoint;
import io.spike.api.kubernetes.KubernetesContent;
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

  /** No client uses {@code LineDiff}. */
  @ArchTest
  static final ArchRule DEPENDS_ONLY_ON_JACKSON_CORE = classes().that().haveNameNotMatching(".*\\.LineDiff(\\$.*)?")
      .should().onlyDependOnClassesThat()
      .resideInAnyPackage("java..", "javax.net.ssl", "org.jspecify..", "tools.jackson.core..", "io.spike.api..");

  /** An endpoint pairs its messages with their codecs, and the content of a Kubernetes Secret is parsed from JSON. */
  @ArchTest
  static final ArchRule MESSAGES_DO_NOT_DEPEND_ON_CODECS = noClasses().that()
      .resideOutsideOfPackage("io.spike.api.wire..").and().doNotBelongToAnyOf(Endpoint.class, KubernetesContent.class)
      .should().dependOnClassesThat().resideInAnyPackage("io.spike.api.wire..", "tools.jackson..");
}
