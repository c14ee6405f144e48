package io.spike.cli.audit;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.spike.cli.command.Console;
import io.spike.cli.io.TextFile;
import io.spike.cli.line.CommandException;
import io.spike.cli.rewrite.Location;
import java.util.Optional;

/** Reads and checks the value that replaces a credential. */
final class NewValue {

  private NewValue() {}

  static String read(String name, Console console) throws CommandException {
    Optional<byte[]> typed = console
        .readHiddenLines("New value of " + name + " (hidden; finish with Enter and Ctrl-D): ");
    if (typed.isEmpty() && console.isStdinTerminal())
      throw CommandException
          .usage("cannot hide terminal input; pipe the value in, or do not redirect standard output.");
    String text = typed.isPresent() ? new String(typed.get(), UTF_8) : TextFile.read("-", console);
    String value = text.replace("\r\n", "\n").replaceFirst("\\n++\\z", "");
    if (value.isEmpty())
      throw rejected("is empty; type it at the prompt, or pipe it in");
    if (!value.equals(value.strip()) || value.chars().anyMatch(c -> c != '\n' && Character.isISOControl(c)))
      throw rejected("starts or ends with white space, or has a control character; remove that");
    return value;
  }

  /** Catches a whole file or URL that is given for a credential inside one. */
  static void requireReplacementFor(String old, String value) throws CommandException {
    if (value.equals(old))
      throw rejected("is the old one; create a new one at its provider");
    if (old.startsWith("-----BEGIN ") && !Location.isPemBlock(value))
      throw rejected("must be one PEM block, like the old one");
    if (value.contains("\n") && !old.contains("\n"))
      throw rejected("has several lines, but the old one has one; give only the credential");
    if (old.matches("[\\w.+-]++@[\\w-]++\\.[\\w./-]++:\\S++") && !value.contains(":"))
      throw rejected("must be USER:PASSWORD, like the old one, which starts with an email address");
    if (value.contains("://") && !old.contains("://"))
      throw rejected("is a URL, but the old one is not; give only the password or token in it");
  }

  static CommandException rejected(String reason) {
    return CommandException.usage("nothing was changed: the new value " + reason + ".");
  }
}
