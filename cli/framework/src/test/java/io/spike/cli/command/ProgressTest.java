package io.spike.cli.command;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.spike.cli.connection.ContextConnector;
import io.spike.cli.line.CommandException;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.PrintStream;
import java.nio.file.Path;
import java.util.Map;
import org.junit.jupiter.api.Test;

class ProgressTest {

  private String run(boolean terminal) throws IOException {
    ByteArrayOutputStream err = new ByteArrayOutputStream();
    Console console = new Console(InputStream.nullInputStream(),
        new PrintStream(new ByteArrayOutputStream(), true, UTF_8),
        new PrintStream(err, true, UTF_8), Map.of(), Path.of("/"), terminal, new ContextConnector());
    Progress progress = Progress.start(console, "restoring", "", 4 << 20);
    try (InputStream in = progress.counting(new ByteArrayInputStream(new byte[1 << 20]))) {
      assertThat(in.readAllBytes()).hasSize(1 << 20);
      progress.draw();
      console.notice("a notice");
      progress.draw();
    }
    assertThat(progress.draw()).isFalse();
    return err.toString(UTF_8);
  }

  @Test
  void progressLineIsErasedBeforeNoticesAndAtEnd() throws IOException {
    assertThat(run(true)).contains("\rspike: restoring: 1.0 of 4.0 MiB, 25%", " \rspike: a notice\n").endsWith(" \r");
  }

  @Test
  void progressLineIsErasedBeforeResults() throws CommandException {
    ByteArrayOutputStream screen = new ByteArrayOutputStream();
    Console console = new Console(InputStream.nullInputStream(), new PrintStream(screen, true, UTF_8),
        new PrintStream(screen, true, UTF_8), Map.of(), Path.of("/"), true, new ContextConnector());
    try (Progress progress = Progress.start(console, "copying", "secrets", 2)) {
      progress.hideDuring(() -> console.out().println("copied a"));
    }
    assertThat(screen.toString(UTF_8)).contains(" \rcopied a\n");
  }

  @Test
  void progressIsHiddenWithoutTerminal() throws IOException {
    assertThat(run(false)).isEqualTo("spike: a notice\n");
  }
}
