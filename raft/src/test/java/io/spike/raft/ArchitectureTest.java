package io.spike.raft;

import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.methods;
import static com.tngtech.archunit.library.dependencies.SlicesRuleDefinition.slices;
import static org.assertj.core.api.Assertions.assertThat;

import com.tngtech.archunit.base.DescribedPredicate;
import com.tngtech.archunit.core.domain.JavaClass;
import com.tngtech.archunit.core.domain.JavaMethod;
import com.tngtech.archunit.core.importer.Location;
import com.tngtech.archunit.junit.AnalyzeClasses;
import com.tngtech.archunit.junit.ArchTest;
import com.tngtech.archunit.junit.LocationProvider;
import com.tngtech.archunit.lang.ArchCondition;
import com.tngtech.archunit.lang.ArchRule;
import com.tngtech.archunit.lang.ConditionEvents;
import com.tngtech.archunit.lang.SimpleConditionEvent;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** The rules for the users of this module are in {@code ModuleBoundariesTest}, which sees all modules. */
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
  static final ArchRule PACKAGES_HAVE_NO_CYCLES = slices().matching("io.spike.(**)").should().beFreeOfCycles();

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

  /** Bytecode does not show an import that only Javadoc or an inlined constant uses. */
  @Test
  void importsHaveNoCycles() throws IOException {
    Path root = Path.of("src/main/java");
    Pattern imported = Pattern.compile("^import (?:static )?(io\\.spike\\.raft[a-z.]*)\\.[A-Z]", Pattern.MULTILINE);
    Map<String, Set<String>> imports = new TreeMap<>();
    try (Stream<Path> files = Files.walk(root)) {
      for (Path file : files.filter(Files::isRegularFile).toList()) {
        String own = String.valueOf(root.relativize(file).getParent()).replace('/', '.');
        imported.matcher(Files.readString(file)).results().map(match -> match.group(1))
            .filter(other -> !other.equals(own))
            .forEach(other -> imports.computeIfAbsent(own, _ -> new TreeSet<>()).add(other));
      }
    }
    assertThat(imports).isNotEmpty();
    // Removing packages that import no remaining package leaves only cycles and their dependents.
    boolean removed = true;
    while (removed) {
      removed = imports.values().removeIf(others -> others.stream().noneMatch(imports::containsKey));
    }
    assertThat(imports).isEmpty();
  }
}
