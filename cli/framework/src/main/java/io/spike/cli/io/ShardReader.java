package io.spike.cli.io;

import static java.nio.charset.StandardCharsets.US_ASCII;

import io.spike.api.RestoreRequest;
import io.spike.api.wire.RecoveryText;
import io.spike.cli.command.Console;
import io.spike.cli.line.CommandException;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.InvalidPathException;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;

/** Reads key shards (Shamir shares) from a hidden prompt or standard input, never from the command line. */
public final class ShardReader {

  /** Enough for 255 shards, one per line. */
  static final int MAX_INPUT_BYTES = 255 * 300;
  private static final byte[] ARMOR = "-----BEGIN".getBytes(US_ASCII);

  private ShardReader() {}

  /** Reads one shard, which the caller closes. */
  public static RestoreRequest readOne(Console console, String prompt) throws CommandException {
    Optional<char[]> promptInput = console.readHidden(prompt);
    return promptInput.isPresent() ? parse(promptInput.get()) : parse(readStdin(console));
  }

  /** Prompts for a shard, which the caller closes; empty if none is entered. */
  public static Optional<RestoreRequest> promptOptional(Console console, String prompt) throws CommandException {
    Optional<char[]> promptInput = console.readHidden(prompt).filter(characters -> characters.length > 0);
    return promptInput.isPresent() ? Optional.of(parse(promptInput.get())) : Optional.empty();
  }

  /** Wipes {@code characters}. */
  private static RestoreRequest parse(char[] characters) throws CommandException {
    byte[] text = new byte[characters.length];
    for (int i = 0; i < text.length; i++) {
      text[i] = (byte) (characters[i] < 0x80 ? characters[i] : '?');
    }
    Arrays.fill(characters, ' ');
    return parse(text);
  }

  /** Reads all whitespace-separated shards from standard input; the caller closes them. */
  public static List<RestoreRequest> readAll(Console console) throws CommandException {
    return parseAll(readStdin(console));
  }

  /** The same for a file, or for standard input if its name is {@code -}. */
  public static List<RestoreRequest> readAll(Console console, String file) throws CommandException {
    if (file.equals("-")) {
      Optional<byte[]> typed = console.readHiddenLines("Enter one recovery shard per line, then press Ctrl-D: ");
      return typed.isPresent() ? parseAll(typed.get()) : readAll(console);
    }
    try (InputStream in = Files.newInputStream(console.directory().resolve(file))) {
      return parseAll(in.readNBytes(MAX_INPUT_BYTES));
    } catch (IOException | InvalidPathException _) {
      // The name may be a shard that was pasted by mistake.
      throw CommandException.usage("cannot read a shard file; check its path and permissions.");
    }
  }

  /** Wipes {@code text}. */
  private static List<RestoreRequest> parseAll(byte[] text) throws CommandException {
    List<RestoreRequest> shards = new ArrayList<>();
    try {
      for (int offset = 0; offset < text.length; offset++) {
        int from = offset;
        while (offset < text.length && text[offset] > ' ') {
          offset++;
        }
        if (offset > from)
          shards.add(parse(Arrays.copyOfRange(text, from, offset)));
      }
      return shards;
    } catch (CommandException e) {
      shards.forEach(RestoreRequest::close);
      throw e;
    } finally {
      Arrays.fill(text, (byte) 0);
    }
  }

  private static byte[] readStdin(Console console) throws CommandException {
    try {
      return console.in().readNBytes(MAX_INPUT_BYTES);
    } catch (IOException e) {
      throw CommandException.usage("cannot read the shard from standard input: " + e.getMessage() + ".");
    }
  }

  /** Wipes {@code text}. */
  private static RestoreRequest parse(byte[] text) throws CommandException {
    try {
      if (Arrays.equals(text, 0, Math.min(text.length, ARMOR.length), ARMOR, 0, ARMOR.length))
        throw CommandException.usage("this shard is still encrypted; pipe it through 'gpg --decrypt'.");
      return RecoveryText.parse(text);
    } catch (IllegalArgumentException e) {
      throw CommandException.usage("invalid recovery shard: " + e.getMessage() + ".");
    } finally {
      Arrays.fill(text, (byte) 0);
    }
  }
}
