package io.spike.dev;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.spike.cli.Spike;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.jar.Attributes;
import java.util.jar.JarOutputStream;
import java.util.jar.Manifest;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A process that holds keys rejects a Java agent from the environment, unless agents are explicitly allowed. */
class JavaAgentRejectionTest {

  /** An agent that does nothing. */
  public static final class Idle {

    private Idle() {}

    /** Called by the JVM before main. */
    public static void premain(String arguments) {
      // Only its presence matters.
    }
  }

  @TempDir
  private Path directory = Path.of("");

  @ParameterizedTest
  @ValueSource(strings = {"nexus", "keeper", "bootstrap", "dev --port 1024 --data-dir data"})
  @Tag("slow")
  void keyHoldingProcessesRejectAgentFromEnvironment(String command) throws Exception {
    assertThat(runAndFail(List.of(), Map.of("JAVA_TOOL_OPTIONS", agent() + "=token=canary"), command)).containsOnlyOnce(
        "JAVA_TOOL_OPTIONS loads an external agent into a process that holds keys (" + agent()
            + "); remove the option, or set"
            + " SPIKE_ALLOW_AGENTS=true to allow it")
        .hasLineCount(2);
  }

  @Test
  void agentInOptionsFileIsRejected() throws Exception {
    Path options = Files.writeString(directory.resolve("options"), agent());
    assertThat(runAndFail(List.of(), Map.of("JDK_JAVA_OPTIONS", "@" + options), "keeper"))
        .contains("JDK_JAVA_OPTIONS loads an external agent");
  }

  /** Startup then continues until it fails on the missing Workload API. */
  @Test
  @Tag("slow")
  void explicitlyAllowedAgentIsAccepted() throws Exception {
    assertThat(runAndFail(List.of(), Map.of("JAVA_TOOL_OPTIONS", agent(), "SPIKE_ALLOW_AGENTS", "true"), "keeper"))
        .contains("no Workload API").doesNotContain("external agent");
    assertThat(runAndFail(List.of(agent()), Map.of("JAVA_TOOL_OPTIONS", "-Dany=thing"), "keeper"))
        .contains("no Workload API").doesNotContain("external agent");
  }

  private String agent() throws IOException {
    Path jar = directory.resolve("agent.jar");
    Manifest manifest = new Manifest();
    manifest.getMainAttributes().put(Attributes.Name.MANIFEST_VERSION, "1.0");
    manifest.getMainAttributes().putValue("Premain-Class", Idle.class.getName());
    try (OutputStream out = Files.newOutputStream(jar)) {
      new JarOutputStream(out, manifest).close();
    }
    return "-javaagent:" + jar;
  }

  private String runAndFail(List<String> options, Map<String, String> environment, String command) throws Exception {
    List<String> words = new ArrayList<>(List.of(Path.of(System.getProperty("java.home"), "bin", "java").toString()));
    words.addAll(options);
    words.addAll(List.of("-XX:TieredStopAtLevel=1", "--enable-native-access=ALL-UNNAMED", "-cp",
        System.getProperty("java.class.path"), Spike.class.getName()));
    words.addAll(List.of(command.split(" ")));
    ProcessBuilder builder = new ProcessBuilder(words).directory(directory.toFile()).redirectErrorStream(true);
    builder.environment().keySet().removeIf(name -> name.startsWith("SPIKE_") && !name.equals("SPIKE_CI_MARK"));
    builder.environment().putAll(Map.of("SPIFFE_ENDPOINT_SOCKET", "unix://" + directory.resolve("none.sock"),
        "SPIKE_SPIFFE_SOURCE_TIMEOUT", "1ms"));
    builder.environment().putAll(environment);
    Process process = builder.start();
    process.getOutputStream().close();
    String output = new String(process.getInputStream().readAllBytes(), UTF_8);
    assertThat(process.waitFor()).as(output).isNotZero();
    return output;
  }
}
