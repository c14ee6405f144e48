package io.spike.cli.command;

import io.spike.api.LogEntry;
import io.spike.api.Position;
import io.spike.cli.line.CommandException;
import io.spike.cli.line.ExitCode;
import io.spike.cli.line.ParsedArguments;
import io.spike.client.SpikeClient;
import java.util.Objects;

/**
 * A log entry named on the command line, by its sequence ({@code 14}) or by its position as commands print it
 * ({@code 1.14}: epoch 1, sequence 14). A restore from a backup starts a new epoch.
 *
 * @param epoch 0 if only a sequence was given
 * @param sequence from 1; 0 for none
 */
public record EntryPosition(long epoch, long sequence) {

  public static final EntryPosition NONE = new EntryPosition(0, 0);

  /** Parses the value of the flag or argument {@code name}. */
  public static EntryPosition parse(String name, String text) throws CommandException {
    try {
      Position position = text.contains(".") ? Position.parse(text) : new Position(0, Long.parseLong(text));
      if (position.sequence() > 0 && (position.epoch() > 0 || !text.contains(".")))
        return new EntryPosition(position.epoch(), position.sequence());
    } catch (IllegalArgumentException _) {
      // reported below
    }
    throw CommandException
        .usage(name + ": '" + text + "' is not a log position such as 1.42 or a sequence number of 1 or more.");
  }

  /** The value of a flag; {@link #NONE} if it is not given. */
  public static EntryPosition of(ParsedArguments parsed, String flag) throws CommandException {
    return parsed.has(flag) ? parse(flag, parsed.value(flag, "")) : NONE;
  }

  /** Rejects a range that ends before it begins. */
  public void requireNotAfter(EntryPosition last) throws CommandException {
    if (last.sequence > 0 && last.sequence < sequence)
      throw CommandException.usage("invalid range: the last entry, " + last.sequence + ", is before the first.");
  }

  /** Rejects a position of another log: after a restore, the same sequence can name a different entry. */
  public void requireInLog(SpikeClient client) throws CommandException {
    if (epoch == 0)
      return;
    // Any response carries the current epoch, and this one leaves no audit record.
    client.logKey();
    long current = Objects.requireNonNullElse(client.position(), new Position(epoch, 0)).epoch();
    if (epoch > current || (epoch < current && client.log(sequence, sequence, "").entries().stream()
        .map(LogEntry::position).anyMatch(entry -> entry.epoch() > epoch)))
      throw new CommandException(ExitCode.CONFLICT, "Position " + new Position(epoch, sequence)
          + " is not in this log (cluster epoch " + current
          + "): it was lost in a restore, or belongs to another cluster.");
  }
}
