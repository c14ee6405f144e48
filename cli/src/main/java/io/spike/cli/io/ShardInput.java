package io.spike.cli.io;

import io.spike.api.RestoreRequest;
import io.spike.api.wire.RecoveryText;
import io.spike.cli.command.Console;
import io.spike.cli.line.CommandException;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;

/** Reads shards from a hidden prompt or standard input, never from the command line. */
public final class ShardInput {

  /** Enough for 255 shards, one per line. */
  private static final int LONGEST = 255 * 100;

  private ShardInput() {}

  /** Reads one shard, which the caller closes. */
  public static RestoreRequest one(Console console, String prompt) throws CommandException {
    Optional<char[]> typed = console.hidden(prompt);
    return typed.isPresent() ? parsed(typed.get()) : parsed(text(console));
  }

  /** Prompts for a shard, which the caller closes; empty if none is entered. */
  public static Optional<RestoreRequest> typedOrNone(Console console, String prompt) throws CommandException {
    Optional<char[]> typed = console.hidden(prompt).filter(characters -> characters.length > 0);
    return typed.isPresent() ? Optional.of(parsed(typed.get())) : Optional.empty();
  }

  /** Wipes {@code characters}. */
  private static RestoreRequest parsed(char[] characters) throws CommandException {
    byte[] text = new byte[characters.length];
    for (int i = 0; i < text.length; i++) {
      text[i] = (byte) (characters[i] < 0x80 ? characters[i] : '?');
    }
    Arrays.fill(characters, ' ');
    return parsed(text);
  }

  /** Reads all whitespace-separated shards from standard input; the caller closes them. */
  public static List<RestoreRequest> all(Console console) throws CommandException {
    byte[] text = text(console);
    List<RestoreRequest> shards = new ArrayList<>();
    try {
      for (int at = 0; at < text.length; at++) {
        int from = at;
        while (at < text.length && text[at] > ' ') {
          at++;
        }
        if (at > from)
          shards.add(parsed(Arrays.copyOfRange(text, from, at)));
      }
      return shards;
    } finally {
      Arrays.fill(text, (byte) 0);
    }
  }

  private static byte[] text(Console console) throws CommandException {
    try {
      return console.in().readNBytes(LONGEST);
    } catch (IOException e) {
      throw CommandException.usage("cannot read the shard from standard input: " + e.getMessage() + ".");
    }
  }

  /** Wipes {@code text}. */
  private static RestoreRequest parsed(byte[] text) throws CommandException {
    try {
      return RecoveryText.parse(text);
    } catch (IllegalArgumentException e) {
      throw CommandException.usage("invalid recovery shard: " + e.getMessage() + ".");
    } finally {
      Arrays.fill(text, (byte) 0);
    }
  }
}
