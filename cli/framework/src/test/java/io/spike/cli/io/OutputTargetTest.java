package io.spike.cli.io;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.spike.api.platform.Platform;
import io.spike.cli.command.Console;
import io.spike.cli.line.CommandException;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.PrintStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class OutputTargetTest {

  private static final byte[] NEW = "new".getBytes(UTF_8);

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

  @TempDir
  Path directory;
  private final ByteArrayOutputStream out = new ByteArrayOutputStream();
  private final ByteArrayOutputStream err = new ByteArrayOutputStream();

  @Test
  void signalLeavesNoTemporaryFile() throws Exception {
    Process writer = startWriter();
    try {
      // Unlike Process.destroy, this leaves standard input open.
      writer.toHandle().destroy();

      assertThat(writer.waitFor()).isEqualTo(143);
      assertThat(directory).isEmptyDirectory();
    } finally {
      writer.destroyForcibly();
    }
  }

  @Test
  void nextWriteRemovesTemporaryFileOfKilledWriterOnly() throws Exception {
    Process writer = startWriter();
    try {
      write("out");
      assertThat(directory.toFile().list()).hasSize(2);
    } finally {
      writer.toHandle().destroyForcibly();
      writer.waitFor();
    }

    write("out");

    assertThat(directory.toFile().list()).containsExactly("out");
  }

  @ParameterizedTest
  @CsvSource({"640,640,false", "400,400,false", "644,640,true", "602,600,true", "6750,750,false"})
  void replacementKeepsModeExceptForEveryone(String before, String after, boolean hasNotice) throws Exception {
    Path file = existing("out", before);

    write("out");

    assertThat(file).hasContent("new");
    assertThat(mode(file)).isEqualTo(after);
    assertThat(err.toString(UTF_8).contains("was open to everyone")).isEqualTo(hasNotice);
  }

  @Test
  void newAndPrivateFilesAreOwnerOnly() throws Exception {
    Path tokens = existing("tokens", "664");

    write("out");
    OutputTarget.writePrivate("tokens", console(), NEW);

    assertThat(List.of(mode(directory.resolve("out")), mode(tokens))).containsOnly("600");
  }

  @Test
  void replacementKeepsOwnerAndGroupUnlessPlanted() throws Exception {
    assumeTrue(Platform.CURRENT.userId() == 0);
    Path file = existing("out", "640");
    Files.setAttribute(file, "unix:uid", 4001);
    Files.setAttribute(file, "unix:gid", 4002);

    write("out");

    assertThat(Files.readAttributes(file, "unix:uid,gid")).isEqualTo(Map.of("uid", 4001, "gid", 4002));
    Files.setAttribute(directory, "unix:mode", 01777);
    assertThatThrownBy(() -> write("out")).hasMessageContaining("belongs to another user");
    Files.setAttribute(directory, "unix:mode", 0775);
    assertThatThrownBy(() -> write("out")).hasMessageContaining("belongs to another user");

    Files.setAttribute(Files.createDirectory(directory.resolve("planted")), "unix:uid", 4001);
    Files.setAttribute(existing("planted/out", "600"), "unix:uid", 4001);
    assertThatThrownBy(() -> write("planted/out")).hasMessageContaining("planted belongs to another user");
  }

  @Test
  void replacementKeepsAccessControlListAndInheritsNone() throws Exception {
    assumeTrue(Platform.CURRENT.isLinux() && Files.exists(Path.of("/usr/bin/setfacl")));
    existing("listed", "604");
    existing("plain", "640");
    run("setfacl", "-m", "u:4001:r", "listed");
    run("setfacl", "-d", "-m", "u:4002:r", ".");

    write("listed");
    write("plain");

    assertThat(run("getfacl", "-cn", "listed")).isEqualTo("user::rw- user:4001:r-- group::--- mask::r-- other::---");
    assertThat(run("getfacl", "-cn", "plain")).isEqualTo("user::rw- group::r-- other::---");
  }

  @Test
  void dashIsStandardOutput() throws Exception {
    write("-");

    assertThat(out.toByteArray()).isEqualTo(NEW);
    assertThat(directory).isEmptyDirectory();
  }

  @ParameterizedTest
  @CsvSource({"missing/key,its directory does not exist", "./cert,is named twice"})
  void oneFailureReplacesNoFile(String second, String cause) throws Exception {
    Path first = existing("cert", "600");
    Map<String, byte[]> files = new LinkedHashMap<>(Map.of("cert", NEW));
    files.put(second, NEW);

    assertThatThrownBy(() -> OutputTarget.writeTogether(files, console())).hasMessageContainingAll(second, cause);

    assertThat(first).hasContent("old");
    assertThat(directory.toFile().list()).containsExactly("cert");
  }

  private Process startWriter() throws IOException {
    Process writer = new ProcessBuilder(Path.of(System.getProperty("java.home"), "bin", "java").toString(), "-cp",
        System.getProperty("java.class.path"), Writer.class.getName(), directory.toString()).start();
    assertThat(writer.inputReader().readLine()).isEqualTo("written");
    assertThat(directory).isNotEmptyDirectory();
    return writer;
  }

  private String run(String... command) throws Exception {
    Process process = new ProcessBuilder(command).directory(directory.toFile()).start();
    String output = String.join(" ", process.inputReader().lines().toList()).strip();
    assertThat(process.waitFor()).isZero();
    return output;
  }

  private Path existing(String name, String mode) throws IOException {
    return Files.setAttribute(Files.writeString(directory.resolve(name), "old"), "unix:mode",
        Integer.parseInt(mode, 8));
  }

  private static String mode(Path file) throws IOException {
    return Integer.toOctalString((int) Files.getAttribute(file, "unix:mode") & 07777);
  }

  private void write(String name) throws CommandException {
    OutputTarget.writeAll(name, console(), NEW);
  }

  private Console console() {
    return new Console(InputStream.nullInputStream(), new PrintStream(out, true, UTF_8),
        new PrintStream(err, true, UTF_8), Map.of(), directory, false, (_, _) -> {
          throw new AssertionError();
        });
  }
}
