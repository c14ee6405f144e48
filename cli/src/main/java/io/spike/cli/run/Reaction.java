package io.spike.cli.run;

import io.spike.cli.line.Command;
import io.spike.cli.line.CommandException;
import io.spike.cli.line.Flag;
import io.spike.cli.line.ParsedArguments;
import io.spike.cli.process.SignalForwarder;
import java.util.Locale;
import org.jspecify.annotations.Nullable;

/**
 * How a program learns of changed files. If both components are null, it is restarted.
 *
 * @param signal its name, without {@code SIG}
 * @param reloadCommand for {@code sh}
 */
record Reaction(@Nullable String signal, @Nullable String reloadCommand) {

  static final String WATCH = "--watch";
  static final String SIGNAL = "--signal";
  static final String RELOAD = "--reload";

  static Command addTo(Command command) {
    return command.with(Flag.toggle("on a change, write the files again and restart the program", WATCH))
        .with(Flag.value("NAME", "if only files have changed, send this signal instead of restarting", SIGNAL)
            .withChoices(SignalForwarder.SIGNALS.toArray(String[]::new)))
        .with(Flag.value("COMMAND",
            "run this shell command instead; without a program, also at the start and for any change", RELOAD));
  }

  static Reaction of(ParsedArguments parsed) throws CommandException {
    parsed.rejectDependentsWithout(WATCH, SIGNAL, RELOAD);
    parsed.rejectTogether(SIGNAL, RELOAD);
    String signal = parsed.value(SIGNAL, "").toUpperCase(Locale.ROOT).replaceFirst("^SIG", "");
    if (parsed.has(SIGNAL) && !SignalForwarder.SIGNALS.contains(signal))
      throw CommandException.usage(SIGNAL + " takes one of " + String.join(", ", SignalForwarder.SIGNALS) + ".");
    if (parsed.has(RELOAD) && parsed.value(RELOAD, "").isBlank())
      throw CommandException.usage(RELOAD + ": the command is empty.");
    return new Reaction(parsed.has(SIGNAL) ? signal : null, parsed.has(RELOAD) ? parsed.value(RELOAD, "") : null);
  }
}
