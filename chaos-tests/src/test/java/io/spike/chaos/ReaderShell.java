package io.spike.chaos;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.awaitility.Awaitility.await;

import io.spike.testkit.process.Spike;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;

/** The shell of someone who follows the manual, with a home directory of its own, which is on its path. */
final class ReaderShell implements AutoCloseable {

  /** How pages show the home directory, in which the shell starts. */
  private static final String SHOWN_HOME = "/home/you";

  private final Path home;
  private final Path files;
  private final Process bash;
  private int commands;

  ReaderShell(Path directory) throws IOException {
    home = directory.toRealPath();
    files = Files.createDirectory(home.resolve(".transcript"));
    ProcessBuilder builder = Spike.command().command("bash").directory(home.toFile()).redirectErrorStream(true)
        .redirectOutput(files.resolve("bash.log").toFile());
    builder.environment().keySet().removeIf(name -> name.startsWith("VAULT_") || name.startsWith("XDG_"));
    builder.environment()
        .putAll(Map.of("HOME", home.toString(), "TZ", "UTC", "JAVA_HOME", System.getProperty("java.home")));
    // Not a URL, so that Vault's CLI fails instead of using its default address if a page sets none.
    builder.environment().put("VAULT_ADDR", "://unset");
    bash = builder.start();
    type("PATH=$PWD:$PATH _status=0; set -o pipefail; trap '_failed=$?' ERR\n");
  }

  /** Returns the command's exit status, or that of a failed command in its list or pipeline. */
  int run(String command) throws IOException {
    commands++;
    Path status = files.resolve(commands + ".status");
    type("""
        _failed=0; (exit $_status) && :
        { %s
        } < /dev/null > '%s' 2>&1
        _status=$?; echo $((_status ? _status : _failed)) > '%s'
        """.formatted(command.replace(SHOWN_HOME, home.toString()), files.resolve(commands + ".out"), status));
    await(command).dontCatchUncaughtExceptions().pollInterval(Duration.ofMillis(20)).atMost(Duration.ofMinutes(5))
        .until(() -> status.toFile().length() > 0 || !bash.isAlive());
    if (!bash.isAlive())
      throw new AssertionError("the shell exited at: " + command + "\n" + Files.readString(files.resolve("bash.log")));
    return Integer.parseInt(Files.readString(status).strip());
  }

  /** What the last command has printed so far, on both streams. */
  String output() throws IOException {
    return new String(Files.readAllBytes(files.resolve(commands + ".out")), UTF_8).replace(home.toString(), SHOWN_HOME);
  }

  private void type(String text) throws IOException {
    bash.outputWriter(UTF_8).append(text).flush();
  }

  @Override
  public void close() {
    List<ProcessHandle> jobs = bash.descendants().toList();
    jobs.forEach(ProcessHandle::destroy);
    jobs.forEach(job -> job.onExit().completeOnTimeout(job, 30, TimeUnit.SECONDS).join().destroyForcibly());
    bash.destroyForcibly();
  }
}
