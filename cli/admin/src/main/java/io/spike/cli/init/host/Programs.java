package io.spike.cli.init.host;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.spike.cli.line.CommandException;
import io.spike.cli.line.ExitCode;
import java.io.IOException;
import java.io.OutputStream;

/** Runs the system's programs, whose output is short. */
final class Programs {

  record Result(boolean succeeded, String output) {}

  private Programs() {}

  static Result run(String... command) throws IOException, InterruptedException {
    return run(new byte[0], command);
  }

  static Result run(byte[] input, String... command) throws IOException, InterruptedException {
    Process process = new ProcessBuilder(command).redirectErrorStream(true).start();
    try (OutputStream in = process.getOutputStream()) {
      in.write(input);
    } catch (IOException _) {
      // The program has exited, and its output has the cause.
    }
    String output = new String(process.getInputStream().readAllBytes(), UTF_8).strip();
    return new Result(process.waitFor() == 0, output);
  }

  static String require(String... command) throws IOException, InterruptedException, CommandException {
    Result result = run(command);
    if (!result.succeeded)
      throw new CommandException(ExitCode.UNAVAILABLE, "'" + String.join(" ", command) + "' failed:",
          result.output.lines().toList());
    return result.output;
  }
}
