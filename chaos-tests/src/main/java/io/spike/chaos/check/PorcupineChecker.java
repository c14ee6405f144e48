package io.spike.chaos.check;

import io.spike.chaos.check.Register.Step;
import io.spike.chaos.cluster.Shell;
import io.spike.chaos.history.History;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import tools.jackson.databind.json.JsonMapper;

/**
 * Checks linearizability with Porcupine and a separately written model, in chaos-tests/porcupine.
 *
 * @param directory receives the input, and an HTML visualization of each register that is not linearizable
 */
public record PorcupineChecker(Path program, Path directory) implements Checker {

  /** Compiles the program. Downloads Porcupine unless Go has cached it. */
  public static void build(Path root, Path program) throws IOException, InterruptedException {
    Shell.run(new ProcessBuilder("go", "build", "-buildvcs=false", "-o", program.toString(), ".")
        .directory(root.resolve("chaos-tests/porcupine").toFile()));
  }

  @Override
  public List<String> check(History history) throws IOException, InterruptedException {
    return check(Register.steps(history));
  }

  /** Returns a line that starts with the key for each register that is not known to be linearizable. */
  List<String> check(Map<String, List<Step>> registers) throws IOException, InterruptedException {
    Path input = Files.writeString(directory.resolve("registers.json"),
        JsonMapper.shared().writeValueAsString(registers));
    return Shell.run(program, input).lines().toList();
  }
}
