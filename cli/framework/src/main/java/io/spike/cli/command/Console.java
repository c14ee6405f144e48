package io.spike.cli.command;

import io.spike.api.platform.Platform;
import io.spike.api.text.Printable;
import io.spike.api.text.Utf8;
import io.spike.cli.line.CommandException;
import io.spike.cli.line.ExitCode;
import java.io.BufferedOutputStream;
import java.io.FileDescriptor;
import java.io.FileOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * A command's process environment. Data goes to {@code out}, everything else to {@code err}.
 *
 * @param out standard output, buffered, UTF-8
 * @param err standard error, UTF-8
 * @param terminal whether standard error is a terminal; hints are printed only then
 */
public record Console(InputStream in, PrintStream out, PrintStream err, Map<String, String> environment,
    Path directory, boolean terminal, Connector connector) {

  private static final int BUFFER_BYTES = 8192;
  /** The maximum length of a terminal input line on Linux, and on macOS and the BSDs, without the newline. */
  private static final int MAX_TERMINAL_LINE_BYTES = Platform.CURRENT.isLinux() ? 4095 : 1023;
  private static final int MAX_UTF8_BYTES_PER_CHAR = 3;

  /** Text printed to either stream is escaped, see {@link EscapingStream}. */
  public Console {
    out = EscapingStream.wrap(out);
    err = EscapingStream.wrap(err);
  }

  public static Console ofProcess(Connector connector) {
    PrintStream out = new PrintStream(
        new BufferedOutputStream(new FileOutputStream(FileDescriptor.out), BUFFER_BYTES), false,
        StandardCharsets.UTF_8);
    PrintStream err = new PrintStream(new FileOutputStream(FileDescriptor.err), true, StandardCharsets.UTF_8);
    return new Console(System.in, out, err, System.getenv(), Path.of(""), isTerminal(2), connector);
  }

  /** On Linux, checks the descriptor's target in /proc, which starts faster than a native call. */
  private static boolean isTerminal(int descriptor) {
    if (!Platform.CURRENT.isLinux())
      return PosixTerminal.isTerminal(descriptor);
    try {
      String target = Files.readSymbolicLink(Path.of("/proc/self/fd/" + descriptor)).toString();
      return target.startsWith("/dev/pts/") || target.startsWith("/dev/tty");
    } catch (IOException | UnsupportedOperationException _) {
      return false;
    }
  }

  public Console withEnvironment(Map<String, String> variables) {
    return new Console(in, out, err, variables, directory, terminal, connector);
  }

  /** For a dialog that must stay out of a command's data. */
  public Console withOutputOnStderr() {
    return new Console(in, err, err, environment, directory, terminal, connector);
  }

  /** The variable's value; empty when it is not set. */
  public String variable(String name) {
    return environment.getOrDefault(name, "").strip();
  }

  /** Whether the variable is exactly {@code true}. */
  public boolean isVariableTrue(String name) {
    return variable(name).equals("true");
  }

  /**
   * Reads a line without echo, which the caller wipes; empty if standard input is not a terminal.
   *
   * @throws CommandException if echo cannot be disabled or the line is truncated
   */
  public Optional<char[]> readHidden(String prompt) throws CommandException {
    if (!isStdinTerminal())
      return Optional.empty();
    java.io.Console device = systemConsole()
        .orElseThrow(() -> CommandException
            .usage("cannot hide terminal input; pipe the input in, or do not redirect standard output."));
    char[] line = readHidden(device, prompt);
    return Optional.of(line == null ? new char[0] : line);
  }

  /**
   * Reads lines without echo until Ctrl-D, as newline-terminated UTF-8 that the caller wipes. Empty if standard input
   * is not a terminal or echo cannot be disabled.
   *
   * @throws CommandException if the terminal truncated a line
   */
  public Optional<byte[]> readHiddenLines(String prompt) throws CommandException {
    Optional<java.io.Console> device = isStdinTerminal() ? systemConsole() : Optional.empty();
    if (device.isEmpty())
      return Optional.empty();
    byte[] all = new byte[0];
    for (char[] line; (line = readHidden(device.get(), all.length == 0 ? prompt : "")) != null;) {
      byte[] bytes = Utf8.encode(line, 0, line.length);
      byte[] longer = Arrays.copyOf(all, all.length + bytes.length + 1);
      System.arraycopy(bytes, 0, longer, all.length, bytes.length);
      longer[longer.length - 1] = '\n';
      Arrays.fill(line, ' ');
      Arrays.fill(bytes, (byte) 0);
      Arrays.fill(all, (byte) 0);
      all = longer;
    }
    return Optional.of(all);
  }

  private static Optional<java.io.Console> systemConsole() {
    return Optional.ofNullable(System.console()).filter(java.io.Console::isTerminal);
  }

  private static char @Nullable [] readHidden(java.io.Console device, String prompt) throws CommandException {
    char[] line = device.readPassword("%s", Printable.line(prompt));
    if (line == null || line.length < MAX_TERMINAL_LINE_BYTES / MAX_UTF8_BYTES_PER_CHAR)
      return line;
    byte[] bytes = Utf8.encode(line, 0, line.length);
    Arrays.fill(bytes, (byte) 0);
    if (bytes.length < MAX_TERMINAL_LINE_BYTES)
      return line;
    Arrays.fill(line, ' ');
    throw CommandException
        .usage("the terminal truncates lines at " + MAX_TERMINAL_LINE_BYTES
            + " bytes; read the input from a file or a pipe.");
  }

  public boolean isStdinTerminal() {
    return in == System.in && isTerminal(0);
  }

  public boolean isStdoutTerminal() {
    return in == System.in && isTerminal(1);
  }

  /** Whether a person can answer a prompt: standard error is a terminal, and standard input is not redirected. */
  public boolean isInteractive() {
    return terminal && (in != System.in || isStdinTerminal());
  }

  /** Flushes standard output; throws if the reader has gone, as with {@code | head}. */
  public void flush() throws CommandException {
    if (out.checkError())
      throw new CommandException(ExitCode.UNAVAILABLE, "cannot write to standard output.");
  }

  /** Prints a one-line message on standard error. */
  public void notice(String text) {
    out.flush();
    err.println("spike: " + text);
  }

  /** Prints a message on standard error only if it is a terminal. */
  public void hint(String text) {
    if (terminal)
      err.println("spike: " + text);
  }
}
