package io.spike.cli.audit;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.spike.cli.command.Console;
import io.spike.cli.line.CommandException;
import java.io.InputStream;
import java.io.OutputStream;
import java.io.PrintStream;
import java.nio.file.Path;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class AuditProofFileTest {

  @TempDir
  private Path directory;

  @Test
  void proofTooLargeToVerifyIsNotWritten() {
    PrintStream discard = new PrintStream(OutputStream.nullOutputStream());
    Console console = new Console(InputStream.nullInputStream(), discard, discard, Map.of(), directory, false,
        (_, _) -> {
          throw new AssertionError("no connection is expected");
        });
    assertThatThrownBy(() -> ProofFiles.write("proof", new byte[64 << 20], console))
        .isInstanceOf(CommandException.class)
        .hasMessageContaining("'spike audit verify' reads at most 67108864");
    assertThat(directory).isEmptyDirectory();
  }
}
