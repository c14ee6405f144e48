package io.spike.chaos;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.spike.testkit.process.Spike;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;

/** Starts {@code env} through the launcher, to compare what a program gets with what the caller passed. */
final class EnvironmentCheck {

  private static final Pattern NAME = Pattern.compile("[A-Za-z_]\\w*");

  private EnvironmentCheck() {}

  /** A variable for every word of the launcher's source but its settings, and those that bash changes or obeys. */
  static Map<String, String> awkwardVariables() throws IOException {
    Map<String, String> variables = new HashMap<>();
    for (String script : List.of("spike", "scripts/find-java.sh")) {
      NAME.matcher(Files.readString(Spike.root().resolve(script))).results()
          .filter(word -> !word.group().startsWith("SPIKE_"))
          .forEach(word -> variables.put(word.group(), "the caller's\n$" + word.group() + " = *"));
    }
    variables.keySet().removeAll(List.of("PATH", "HOME", "BASH_COMPAT"));
    variables.putAll(Map.of("LC_ALL", "", "JAVA_TOOL_OPTIONS", "", "IFS", "/:a", "PS1", "> ", "OPTIND", "7", "RANDOM",
        "4", "SHLVL", "many", "TMOUT", "0.000001", "FUNCNEST", "1", "not.a-name", "kept"));
    variables.putAll(Map.of("SHELLOPTS", "errexit:noglob:xtrace", "BASHOPTS", "failglob:nocasematch", "BASH_ENV",
        "$(echo obeyed >&2)", "BASH_FUNC_read%%", "() { exit 9; }", "_SPIKE_CALLERS_name", "=stale"));
    return variables;
  }

  /** The environment of a program that {@code command} starts. The command gets only {@code variables}. */
  static Map<String, String> programsEnvironment(Map<String, String> variables, Path launcher, String... command)
      throws IOException, InterruptedException {
    List<String> words = new ArrayList<>(List.of(launcher.toString()));
    words.addAll(List.of(command));
    words.addAll(List.of("--", "/usr/bin/env", "-0"));
    ProcessBuilder builder = new ProcessBuilder(words);
    builder.environment().clear();
    builder.environment().putAll(variables);
    Process process = builder.start();
    String output = new String(process.getInputStream().readAllBytes(), UTF_8);
    assertThat(process.errorReader().lines()).allMatch(line -> line.startsWith("spike: building"));
    assertThat(process.waitFor()).isZero();
    Map<String, String> environment = new HashMap<>();
    for (String entry : output.split("\0")) {
      String[] nameAndValue = entry.split("=", 2);
      environment.put(nameAndValue[0], nameAndValue[1]);
    }
    return environment;
  }

  /** Checks that {@code spike run} adds the one key of the secret at {@code path}, and changes nothing else. */
  static void assertRunOnlyAdds(Map.Entry<String, String> key, String path, Map<String, String> variables,
      Path launcher) throws IOException, InterruptedException {
    Map<String, String> expected = new HashMap<>(variables);
    expected.put(key.getKey(), key.getValue());
    assertThat(programsEnvironment(variables, launcher, "run", path)).containsExactlyInAnyOrderEntriesOf(expected);
    assertThat(programsEnvironment(variables, launcher, "run", "--watch", path))
        .containsExactlyInAnyOrderEntriesOf(expected);
  }
}
