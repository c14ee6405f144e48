package io.spike.chaos.cluster;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.IOException;
import java.util.Arrays;
import java.util.List;

/** Runs programs. */
public final class Shell {

  private Shell() {}

  /** Returns the program's output, or throws with it if the program fails. */
  public static String run(Object... command) throws IOException, InterruptedException {
    return run(new ProcessBuilder(toArguments(command)));
  }

  public static String run(ProcessBuilder command) throws IOException, InterruptedException {
    return runWithInput(command, "");
  }

  static String runWithInput(ProcessBuilder command, String input) throws IOException, InterruptedException {
    Process process = command.redirectErrorStream(true).start();
    process.getOutputStream().write(input.getBytes(UTF_8));
    process.getOutputStream().close();
    String output = new String(process.getInputStream().readAllBytes(), UTF_8).strip();
    int code = process.waitFor();
    if (code != 0) {
      throw new IOException("'" + String.join(" ", command.command()) + "' exited with " + code + ": " + output);
    }
    return output;
  }

  /** Runs a command line whose arguments contain no spaces. */
  static String runLine(String command) throws IOException, InterruptedException {
    return run(new ProcessBuilder(command.split(" ", -1)));
  }

  public static List<String> toArguments(Object... command) {
    return Arrays.stream(command).map(String::valueOf).toList();
  }
}
