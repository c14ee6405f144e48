package io.spike.cli.io;

import static org.assertj.core.api.Assertions.assertThat;

import io.spike.cli.command.Console;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class OutputTargetTest {

  /** Writes part of a file, prints a line and waits. */
  static final class Writer {

    private Writer() {}

    static void main(String[] arguments) throws IOException {
      Console console = new Console(System.in, System.out, System.err, Map.of(), Path.of(arguments[0]), false,
          (_, _) -> {
            throw new AssertionError();
          });
      try (OutputTarget target = OutputTarget.of("out", console)) {
        target.write('s');
        System.out.println("written");
        System.in.read();
      }
    }
  }

  @Test
  void signalLeavesNoTemporaryFile(@TempDir Path directory) throws Exception {
    Process writer = new ProcessBuilder(Path.of(System.getProperty("java.home"), "bin", "java").toString(), "-cp",
        System.getProperty("java.class.path"), Writer.class.getName(), directory.toString()).start();
    try {
      assertThat(writer.inputReader().readLine()).isEqualTo("written");
      assertThat(directory).isNotEmptyDirectory();

      // Unlike Process.destroy, this leaves standard input open.
      writer.toHandle().destroy();

      assertThat(writer.waitFor()).isEqualTo(143);
      assertThat(directory).isEmptyDirectory();
    } finally {
      writer.destroyForcibly();
    }
  }
}
