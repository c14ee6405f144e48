package io.spike.chaos;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.spike.testkit.process.ProcessCluster;
import io.spike.testkit.process.SharedCluster;
import io.spike.testkit.process.Spike;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The CLI as cron, a service manager or a container runs it: without a UTF-8 locale, and with little more than PATH. */
@ExtendWith(SharedCluster.class)
@Tag("packaging")
class CliInMinimalEnvironmentIT {

  /** Prints where a value changed. Uses escapes, because this JVM may lack a UTF-8 locale too. */
  private static final String VALUES = """
      set -eu
      place=$'w\\303\\266rk' file=$'d\\303\\244tei' back=$'zur\\303\\274ck'
      value=$'p\\303\\244ssw\\303\\266rt \\342\\202\\254 \\360\\237\\224\\221'
      mkdir -p "$place"
      cd "$place"
      printf %s "$value" > "$file"
      "$0" secret put tenants/bare/db typed="$value" file=@"$file" piped=- < "$file"
      "$0" secret get tenants/bare/db typed --raw | cmp - "$file"
      "$0" secret get tenants/bare/db file -o "$back"
      cmp "$back" "$file"
      "$0" secret get tenants/bare/db piped --raw | cmp - "$file"
      """;

  @ParameterizedTest
  @ValueSource(strings = {"LC_ALL=C", "JAVA_TOOL_OPTIONS=-Dany=thing"})
  void nonAsciiValuesAndFileNamesArePreserved(String variable, ProcessCluster cluster) throws Exception {
    assertThat(runScript(cluster, variable, VALUES)).isEqualTo("OK\n");
  }

  @Test
  void commandRunUnderDevIdentityKeepsCallerEnvironment(ProcessCluster cluster) throws Exception {
    String script = "\"$0\" dev --data-dir .spike as spiffe://spike.ist/workload/shop -- sh -c"
        + " 'echo \"${LC_ALL-none} ${JDK_JAVA_OPTIONS-none}\"'";
    assertThat(runScript(cluster, "LC_ALL=C", script)).isEqualTo("C none\n");
    assertThat(runScript(cluster, "JDK_JAVA_OPTIONS=-Dany=thing", script)).isEqualTo("none -Dany=thing\n");
  }

  /** Resembles {@code sudo -u} in a directory that the target user cannot access. */
  @Test
  void commandRunsInDeletedWorkingDirectory(ProcessCluster cluster) throws Exception {
    assertThat(runScript(cluster, "LC_ALL=C", "mkdir gone && cd gone && rmdir ../gone && \"$0\" version"))
        .as("output after the shells' warnings").contains("\nSPIKE v");
  }

  private static String runScript(ProcessCluster cluster, String variable, String script)
      throws IOException, InterruptedException {
    ProcessBuilder shell = new ProcessBuilder(
        List.of("bash", "-c", script, Spike.root().resolve("spike").toString()))
        .directory(cluster.directory().resolveSibling("").toFile()).redirectErrorStream(true);
    String programs = System.getenv("PATH");
    shell.environment().clear();
    shell.environment().putAll(Map.of("PATH", programs, "SPIKE_BUILD", "never"));
    String[] nameAndValue = variable.split("=", 2);
    shell.environment().put(nameAndValue[0], nameAndValue[1]);
    Process process = shell.start();
    process.getOutputStream().close();
    String output = new String(process.getInputStream().readAllBytes(), UTF_8);
    assertThat(process.waitFor()).as(output).isZero();
    return output;
  }
}
