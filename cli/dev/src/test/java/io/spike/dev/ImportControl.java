package io.spike.dev;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.spi.ToolProvider;
import java.util.stream.Stream;

/** Compares compiled classes with a declaration in the format of {@code config/import-control.txt}. */
final class ImportControl {

  private static final String EVERY_PACKAGE = "@always";
  private static final Pattern LINE = Pattern.compile("(@?[a-z][a-z0-9.-]*):(.*)");
  private static final Pattern JDEPS_LINE = Pattern.compile("(?m)^ +(\\S+) +-> (\\S+)");

  private final Map<String, List<String>> groups = new HashMap<>(Map.of(EVERY_PACKAGE, new ArrayList<>()));
  private final Map<String, List<String>> packages = new TreeMap<>();

  /** A reference from one class to another. */
  record Use(String origin, String target) {}

  ImportControl(String declaration) {
    for (String line : declaration.lines().filter(each -> !each.isBlank() && !each.startsWith("#")).toList()) {
      Matcher match = LINE.matcher(line);
      if (!match.matches()) {
        throw new IllegalArgumentException("expected 'PACKAGE: ALLOWED...', but found '" + line + "'");
      }
      List<String> entries = Stream.of(match.group(2).split(" ")).filter(entry -> !entry.isEmpty()).toList();
      for (String entry : entries) {
        if (entry.startsWith("@") && !groups.containsKey(entry)) {
          throw new IllegalArgumentException("define the group " + entry + " above '" + line + "'");
        }
      }
      (line.startsWith("@") ? groups : packages).computeIfAbsent(match.group(1), _ -> new ArrayList<>())
          .addAll(entries);
    }
  }

  /** Reads class files, because they also name the types that a source uses without an import. */
  static List<Use> findUses(List<Path> classDirectories) {
    // For a missing directory, jdeps only warns.
    assertThat(classDirectories).allSatisfy(directory -> assertThat(directory).isNotEmptyDirectory());
    StringWriter output = new StringWriter();
    PrintWriter writer = new PrintWriter(output);
    int status = ToolProvider.findFirst("jdeps").orElseThrow().run(writer, writer,
        Stream.concat(Stream.of("-verbose:class"), classDirectories.stream().map(Path::toString))
            .toArray(String[]::new));
    assertThat(status).as(output::toString).isZero();
    return JDEPS_LINE.matcher(output.toString()).results().map(match -> new Use(match.group(1), match.group(2)))
        .toList();
  }

  /** Each violation names the edit of the declaration that would resolve it. */
  List<String> findViolations(List<Use> uses) {
    Map<String, Map<String, Use>> usesByPackage = new TreeMap<>();
    uses.forEach(use -> usesByPackage.computeIfAbsent(packageOf(use.origin()), _ -> new TreeMap<>())
        .putIfAbsent(packageOf(use.target()), use));
    List<String> violations = new ArrayList<>();
    usesByPackage.forEach((name, targets) -> violations.addAll(checkPackage(name, targets)));
    packages.keySet().stream().filter(name -> !usesByPackage.containsKey(name))
        .forEach(name -> violations.add(name + " does not exist; remove its lines"));
    return violations;
  }

  private List<String> checkPackage(String name, Map<String, Use> usesByTarget) {
    List<String> targets = usesByTarget.keySet().stream().filter(target -> !allows(EVERY_PACKAGE, target)).toList();
    List<String> entries = packages.get(name);
    if (entries == null) {
      return List
          .of(name + " is not classified; add the line '" + (name + ": " + String.join(" ", targets)).strip() + "'");
    }
    List<String> violations = new ArrayList<>();
    usesByTarget.forEach((target, use) -> {
      if (targets.contains(target) && entries.stream().noneMatch(entry -> allows(entry, target))) {
        violations.add(
            use.origin() + " uses " + use.target() + "; to allow that, add the line '" + name + ": " + target + "'");
      }
    });
    entries.stream().filter(entry -> targets.stream().noneMatch(target -> allows(entry, target)))
        .forEach(entry -> violations.add(name + " does not use " + entry + "; remove that entry"));
    return violations;
  }

  private boolean allows(String entry, String target) {
    List<String> members = groups.get(entry);
    if (members != null) {
      return members.stream().anyMatch(member -> allows(member, target));
    }
    return entry.endsWith(".*")
        ? (target + ".").startsWith(entry.substring(0, entry.length() - 1))
        : entry.equals(target);
  }

  private static String packageOf(String className) {
    return className.substring(0, Math.max(0, className.lastIndexOf('.'))).replace("io.spike.", "");
  }
}
