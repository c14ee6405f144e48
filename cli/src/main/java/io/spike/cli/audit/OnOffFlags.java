package io.spike.cli.audit;

import io.spike.cli.line.CommandException;
import io.spike.cli.line.ParsedArguments;
import org.jspecify.annotations.Nullable;

/** A pair of flags such as {@code --archive} and {@code --no-archive}, for a setting that otherwise stays as it is. */
record OnOffFlags(String on, String off) {

  /** Null if neither is given. */
  @Nullable
  Boolean read(ParsedArguments parsed) throws CommandException {
    if (parsed.has(on) && parsed.has(off))
      throw CommandException.usage("use either " + on + " or " + off + ", not both.");
    return parsed.has(on) || parsed.has(off) ? Boolean.valueOf(parsed.has(on)) : null;
  }
}
