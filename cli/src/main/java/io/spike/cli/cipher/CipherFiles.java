package io.spike.cli.cipher;

import io.spike.api.Limits;
import io.spike.api.secret.CipherFormat;
import io.spike.cli.command.Console;
import io.spike.cli.command.Progress;
import io.spike.cli.io.OutputTarget;
import io.spike.cli.line.Command;
import io.spike.cli.line.CommandException;
import io.spike.cli.line.ExitCode;
import io.spike.cli.line.Flag;
import io.spike.cli.line.ParsedArguments;
import io.spike.client.Upload;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.io.SequenceInputStream;
import java.nio.file.Files;
import java.nio.file.InvalidPathException;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;

/** Streaming input and output of the cipher commands. */
final class CipherFiles {

  static final String FILE = "--file";
  static final String OUT = "--output";

  private static final long MAX_INPUT_BYTES = (long) Limits.MAX_CIPHER_BYTES + CipherFormat.HEAD_BYTES
      + CipherFormat.TAG_BYTES;
  /** Piped input up to this size is buffered, so that the request can be retried on another node. */
  private static final int MAX_BUFFERED_BYTES = 1024 * 1024;
  /** Inputs up to this size are sent too quickly for a progress line. */
  private static final int PROGRESS_THRESHOLD_BYTES = 256 * 1024;

  private CipherFiles() {}

  static Command addTo(Command command) {
    return command.with(Flag.value("FILE", "input file (default: standard input)", "-f", FILE))
        .with(Flag.value("FILE", "output file, which is private if it is new (default: standard output)", "-o", OUT)
            .withAlias("--out"));
  }

  /** Has the cluster encrypt or decrypt the upload, and writes the result to {@code output}. */
  @FunctionalInterface
  interface Transform {
    void apply(Upload upload, OutputStream output) throws IOException;
  }

  static Upload openInput(ParsedArguments parsed, Console console) throws CommandException {
    String name = parsed.value(FILE, "");
    if (name.isEmpty())
      return uploadFromStream(console.in(), "standard input", console);
    try {
      Path file = console.directory().resolve(name);
      if (!Files.isRegularFile(file))
        return uploadFromStream(Files.newInputStream(file), "the file '" + name + "'", console);
      long length = Files.size(file);
      if (length > MAX_INPUT_BYTES) {
        throw CommandException.usage(
            "the input is larger than the limit of " + Limits.MAX_CIPHER_BYTES + " bytes per request; split it.");
      }
      return new Upload(() -> withProgress(Files.newInputStream(file), length, console), length, true);
    } catch (NoSuchFileException _) {
      throw CommandException.usage("Input file does not exist: " + name);
    } catch (IOException | InvalidPathException e) {
      throw CommandException.usage("the file '" + name + "' cannot be read: " + e.getMessage() + ".");
    }
  }

  /** @param length -1 if unknown */
  private static InputStream withProgress(InputStream in, long length, Console console) {
    return length >= 0 && length <= PROGRESS_THRESHOLD_BYTES
        ? in
        : Progress.start(console, "sending", "", length).counting(in);
  }

  private static Upload uploadFromStream(InputStream in, String name, Console console) throws CommandException {
    try {
      byte[] bufferedPrefix = in.readNBytes(MAX_BUFFERED_BYTES + 1);
      if (bufferedPrefix.length <= MAX_BUFFERED_BYTES)
        return new Upload(() -> withProgress(new ByteArrayInputStream(bufferedPrefix), bufferedPrefix.length, console),
            bufferedPrefix.length,
            true);
      InputStream all = new SequenceInputStream(new ByteArrayInputStream(bufferedPrefix), in);
      return new Upload(() -> withProgress(all, -1, console), -1, false);
    } catch (IOException e) {
      throw CommandException.usage(name + " cannot be read: " + e.getMessage() + ".");
    }
  }

  /** Uploads the input and writes the response. Leaves no file on failure. */
  static int process(Upload upload, ParsedArguments parsed, Console console, Transform transform)
      throws CommandException {
    try (OutputTarget target = OutputTarget.of(parsed.value(OUT, ""), console)) {
      transform.apply(upload, target);
      target.finish();
      return ExitCode.OK;
    } catch (IOException e) {
      throw new CommandException(ExitCode.USAGE, e.getMessage() + ".");
    }
  }

  static int write(ParsedArguments parsed, Console console, byte[] bytes) throws CommandException {
    return process(new Upload(InputStream::nullInputStream, 0, true), parsed, console,
        (_, output) -> output.write(bytes));
  }
}
