package io.spike.chaos;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.spike.testkit.process.Spike;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;

/** A Bash script that runs in the background, with this checkout's {@code spike} on its {@code PATH}. */
record Script(Process process, Path log) implements AutoCloseable {

  static final Duration TIMEOUT = Duration.ofMinutes(2);

  static Script start(Path directory, Map<String, String> variables, String text) throws IOException {
    Path log = Files.createTempFile(directory, "output", ".log");
    // Under nohup or in the background, this JVM passes on ignored signals, which a shell cannot trap.
    ProcessBuilder shell = Spike.command().command("env", "--default-signal", "bash", "-ec", text)
        .directory(directory.toFile())
        .redirectErrorStream(true).redirectOutput(log.toFile());
    shell.environment().put("PATH", Spike.root() + ":" + System.getenv("PATH"));
    shell.environment().putAll(variables);
    return new Script(shell.start(), log);
  }

  /** Runs to the end, which must have this exit status; returns the output. */
  static String run(Path directory, Map<String, String> variables, int status, String text)
      throws IOException, InterruptedException {
    try (Script script = start(directory, variables, text)) {
      script.assertExitsWith(status);
      return script.output();
    }
  }

  String output() throws IOException {
    return Files.readString(log);
  }

  void awaitOutput(String pattern) {
    await().atMost(TIMEOUT).pollInterval(Duration.ofMillis(20))
        .untilAsserted(() -> assertThat(output()).containsPattern("(?s)" + pattern));
  }

  void signal(String name) throws IOException, InterruptedException {
    assertThat(new ProcessBuilder("bash", "-c", "kill -" + name + " " + process.pid()).start().waitFor()).isZero();
  }

  void assertExitsWith(int status) throws IOException, InterruptedException {
    assertThat(process.waitFor(TIMEOUT)).as(output()).isTrue();
    assertThat(process.exitValue()).as(output()).isEqualTo(status);
  }

  /** Kills the script and all that it has started. */
  @Override
  public void close() {
    List<ProcessHandle> descendants = process.descendants().toList();
    process.destroyForcibly().onExit().join();
    descendants.forEach(ProcessHandle::destroyForcibly);
  }
}
