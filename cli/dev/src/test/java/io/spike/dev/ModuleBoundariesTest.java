package io.spike.dev;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;

/** The architecture rules between modules. They read the sources, because no class path has all modules. */
class ModuleBoundariesTest {

  private static final Path ROOT = Path.of("../..");
  /** A qualified class name. One in a string, such as the main class of a child process, is no dependency. */
  private static final Pattern REFERENCE = Pattern
      .compile("(?<![\"\\w.])((?:io\\.spike|org\\.apache\\.ratis)[a-z0-9.]*)\\.[A-Z*]");

  private static final Map<String, Set<String>> MODULES_BY_PACKAGE = new HashMap<>();
  private static final List<Dependency> DEPENDENCIES = new ArrayList<>();

  private record Dependency(String module, Path file, String targetPackage) {
    /** A package of generated classes belongs to the module of its parent. */
    String targetModule() {
      String name = targetPackage;
      while (!MODULES_BY_PACKAGE.containsKey(name)) {
        name = name.substring(0, name.lastIndexOf('.'));
      }
      return MODULES_BY_PACKAGE.get(name).iterator().next();
    }
  }

  @BeforeAll
  static void readSources() throws IOException {
    for (String module : modules()) {
      Path sources = ROOT.resolve(module)
          .resolve(module.equals("tools/testkit") ? "src/fixtures/java" : "src/main/java");
      try (Stream<Path> files = Files.walk(sources)) {
        for (Path file : files.filter(Files::isRegularFile).toList()) {
          String name = sources.relativize(file.getParent()).toString().replace('/', '.');
          MODULES_BY_PACKAGE.computeIfAbsent(name, _ -> new HashSet<>()).add(module);
          Files.readString(file).lines().filter(line -> line.contains("io.spike.") || line.contains(".ratis."))
              .flatMap(line -> REFERENCE.matcher(line).results())
              .forEach(match -> DEPENDENCIES.add(new Dependency(module, file, match.group(1))));
        }
      }
    }
  }

  @Test
  void modulesDependOnlyOnLowerRowsOfArchitectureTable() throws IOException {
    String page = Files.readString(ROOT.resolve("docs/contributing/architecture.md"));
    List<String> cells = findAll("(?m)^\\| (`[^|]*)", findAll("(?s)\n\\| Module \\|(.*?)\n\n", page).getFirst());
    Map<String, Integer> rows = new HashMap<>();
    cells.forEach(cell -> findAll("`([a-z/-]+)`", cell).forEach(module -> rows.put(module, cells.indexOf(cell))));

    assertThat(rows).containsOnlyKeys(modules());
    assertThat(dependenciesOn("io.spike.").filter(use -> !use.module().equals(use.targetModule()))
        .filter(use -> rows.getOrDefault(use.targetModule(), 0) <= rows.getOrDefault(use.module(), 0))).isEmpty();
  }

  @Test
  void eachPackageIsInOneModule() {
    MODULES_BY_PACKAGE.forEach((name, modules) -> assertThat(modules).as(name).hasSize(1));
  }

  @Test
  void cliDoesNotDependOnServer() {
    assertThat(dependenciesOn("io.spike.")
        .filter(use -> use.module().matches("cli(/.*)?") && !use.module().equals("cli/dev"))
        .filter(use -> use.targetModule().startsWith("nexus/")).map(Dependency::targetModule))
        .containsOnly("nexus/backup", "nexus/console");
  }

  /** The launcher gives the other commands a short class path. */
  @Test
  void onlyAdminCommandsUseServerLibraries() {
    assertThat(dependenciesOn("io.spike.")
        .filter(use -> List.of("cli", "cli/importers", "cli/framework").contains(use.module()))
        .map(Dependency::targetModule))
        .doesNotContain("store", "raft", "keeper", "common/server-runtime", "nexus/backup");
  }

  /** BoringSSL comes in Ratis' jar of third-party libraries. */
  @Test
  void ratisStaysInRaftModule() {
    assertThat(dependenciesOn("org.apache.ratis").filter(use -> !use.module().equals("raft"))
        .filter(use -> !use.file().endsWith("nexus/http/BoringSsl.java"))).isEmpty();
  }

  /** Subpackages other than {@code model} are internal. */
  @Test
  void otherModulesUseNoInternalRaftPackage() {
    assertThat(dependenciesOn("io.spike.raft.").filter(use -> !use.module().equals("raft"))
        .filter(use -> !use.targetPackage().equals("io.spike.raft.model"))).isEmpty();
  }

  private static Stream<Dependency> dependenciesOn(String prefix) {
    List<Dependency> found = DEPENDENCIES.stream().filter(use -> use.targetPackage().startsWith(prefix)).toList();
    assertThat(found).as("uses of " + prefix).isNotEmpty();
    return found.stream();
  }

  static List<String> modules() throws IOException {
    return findAll("<module>(.*)</module>", Files.readString(ROOT.resolve("pom.xml")));
  }

  private static List<String> findAll(String regex, String text) {
    return Pattern.compile(regex).matcher(text).results().map(match -> match.group(1)).toList();
  }
}
