package io.spike.cli.audit;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.nio.charset.StandardCharsets.UTF_8;

import io.spike.cli.command.Console;
import io.spike.cli.io.OutputTarget;
import io.spike.cli.line.Command;
import io.spike.cli.line.CommandException;
import io.spike.cli.line.Flag;
import io.spike.cli.line.ParsedArguments;
import io.spike.client.audit.VerifierKey;
import io.spike.client.audit.Witness;
import java.io.BufferedInputStream;
import java.io.File;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.InvalidPathException;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import org.jspecify.annotations.Nullable;

/**
 * Reads and writes proof files (JSON with log entries and their Merkle proofs), and parses the flags for the public
 * keys that verify them.
 */
final class ProofFiles {

  static final String WITNESS_KEY = "--witness-key";
  private static final String LOG_KEY = "--log-key";
  /** An entry and its proof take a few kilobytes; a range may have a thousand, with their access records. */
  private static final int MAX_FILE_BYTES = 64 << 20;
  private static final int FORMAT_PREFIX_BYTES = 100;

  private ProofFiles() {}

  static Command withLogKey(Command command) {
    return command.with(Flag.value("KEY", "the log's public key from 'spike audit key', or @FILE", LOG_KEY));
  }

  /**
   * The key from {@code --log-key}.
   *
   * @param subcommand the {@code spike audit} subcommand that requires it
   */
  static VerifierKey logKey(ParsedArguments parsed, String subcommand) throws CommandException {
    String option = parsed.value(LOG_KEY, "");
    if (option.isEmpty())
      throw CommandException
          .usage("'spike audit " + subcommand + "' requires " + LOG_KEY + " KEY or " + LOG_KEY + " @FILE.");
    try {
      return VerifierKey.parse(literalOrFileContent(option));
    } catch (IllegalArgumentException e) {
      throw CommandException.usage(LOG_KEY + ": " + e.getMessage() + ".");
    }
  }

  static Command withWitnessKey(Command command) {
    return command.with(Flag.value("KEY", "the public key of an external witness, or @FILE", WITNESS_KEY));
  }

  /** The witness from {@code --witness-key}; null if not given. */
  static @Nullable Witness witness(ParsedArguments parsed) throws CommandException {
    String option = parsed.value(WITNESS_KEY, "");
    try {
      return option.isEmpty() ? null : Witness.parse(literalOrFileContent(option));
    } catch (IllegalArgumentException e) {
      throw CommandException.usage(WITNESS_KEY + ": " + e.getMessage() + ".");
    }
  }

  private static String literalOrFileContent(String option) throws CommandException {
    return option.startsWith("@") ? new String(read(option.substring(1)), UTF_8) : option;
  }

  /** Writes to an {@link OutputTarget}. Rejects what {@link #read} would reject. */
  static void write(String name, byte[] json, Console console) throws CommandException {
    if (json.length >= MAX_FILE_BYTES)
      throw CommandException.usage("the proof is " + json.length + " bytes, but 'spike audit verify' reads at most "
          + MAX_FILE_BYTES + "; prove a smaller range of entries.");
    try (OutputTarget file = OutputTarget.forExport(name, console)) {
      file.write(json);
      file.write('\n');
      file.finish();
    } catch (IOException e) {
      throw CommandException.usage(e.getMessage() + ".");
    }
  }

  /** Whether the proof has this format, which is named at its start. */
  static boolean hasFormat(String format, byte[] proof) {
    return new String(proof, 0, Math.min(proof.length, FORMAT_PREFIX_BYTES), ISO_8859_1).contains(format);
  }

  /** Whether a regular file has this format; false for a pipe or device. */
  static boolean fileHasFormat(String format, String name) throws CommandException {
    return new File(name).isFile() && hasFormat(format, ProofFiles.<byte[], RuntimeException>readWith(name,
        in -> in.readNBytes(FORMAT_PREFIX_BYTES)));
  }

  /** Parses a file. */
  @FunctionalInterface
  interface Reader<T, E extends Exception> {
    T read(InputStream file) throws IOException, CommandException, E;
  }

  static byte[] read(String name) throws CommandException {
    return readWith(name, in -> {
      byte[] bytes = in.readNBytes(MAX_FILE_BYTES + 1);
      if (bytes.length <= MAX_FILE_BYTES)
        return bytes;
      throw CommandException.usage("the file '" + name + "' is larger than the limit of " + MAX_FILE_BYTES + " bytes.");
    });
  }

  static <T, E extends Exception> T readWith(String name, Reader<T, E> reader) throws CommandException, E {
    try (InputStream in = new BufferedInputStream(Files.newInputStream(Path.of(name)))) {
      return reader.read(in);
    } catch (NoSuchFileException _) {
      throw CommandException.usage("the file '" + name + "' does not exist.");
    } catch (IOException | InvalidPathException e) {
      throw CommandException.usage("the file '" + name + "' cannot be read: " + e.getMessage() + ".");
    }
  }
}
