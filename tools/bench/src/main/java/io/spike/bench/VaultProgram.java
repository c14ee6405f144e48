package io.spike.bench;

import io.spike.bench.command.Programs;
import io.spike.cli.line.CommandException;
import io.spike.cli.line.Flag;
import io.spike.cli.line.ParsedArguments;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** The Vault or OpenBao binary that a benchmark compares SPIKE with. */
final class VaultProgram {
  private static final String FLAG = "--against";

  private VaultProgram() {}

  static Flag flag() {
    return Flag.value("FILE",
        "the 'vault' or 'bao' binary (default: 'vault' on PATH; without it, only SPIKE is measured)", FLAG);
  }

  /** Like a shell, looks up a name without a directory on PATH. */
  static @Nullable Path find(ParsedArguments given) throws CommandException {
    Path path = given.file(FLAG);
    if (path == null) {
      return Programs.onPath("vault").orElse(null);
    }
    return (path.getParent() == null ? Programs.onPath(path.toString()) : Optional.of(path).filter(Files::isExecutable))
        .orElseThrow(
            () -> CommandException.usage(FLAG + " " + path + " is not an executable file or a program on PATH."));
  }

  /** Removes variables that belong to another server. */
  static void isolateEnvironment(Map<String, String> environment) {
    environment.keySet().removeIf(name -> name.startsWith("VAULT_") || name.startsWith("BAO_"));
  }

  static String describe(@Nullable Path program) throws BenchException, IOException, InterruptedException {
    return program == null
        ? "measuring only SPIKE: 'vault' is not on PATH; name it with " + FLAG
        : "comparing with " + VaultKvCluster.version(program);
  }
}
