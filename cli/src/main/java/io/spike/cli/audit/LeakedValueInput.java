package io.spike.cli.audit;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.spike.api.Limits;
import io.spike.cli.command.Console;
import io.spike.cli.io.TextFile;
import io.spike.cli.line.CommandException;
import java.io.File;

/** Reads the input of {@code spike incident open --value}. No error repeats an argument that may be the value itself. */
final class LeakedValueInput {

  private LeakedValueInput() {}

  /** Returns UTF-8 text. */
  static byte[] read(String source, Console console) throws CommandException {
    byte[] value = source.equals("-") && console.isStdinTerminal()
        ? prompt(console)
        : TextFile.read(fileName(source, console), console, Limits.MAX_VALUE_BYTES).getBytes(UTF_8);
    if (value.length == 0)
      throw CommandException.usage("the input is empty; paste the leaked value, or name its file with --value @FILE.");
    return value;
  }

  /** Reads to the end, because the shell would run the other lines of a pasted file. */
  private static byte[] prompt(Console console) throws CommandException {
    return console.readHiddenLines("Paste the leaked value (hidden), then press Enter and Ctrl-D: ").orElseThrow(
        () -> CommandException
            .usage("cannot hide terminal input; pipe the input in, or do not redirect standard output."));
  }

  private static String fileName(String source, Console console) throws CommandException {
    if (source.equals("-") || source.equals("@-"))
      return "-";
    if (!source.startsWith("@"))
      throw CommandException.usage("--value takes - or @FILE, because the shell's history and the process list would"
          + " keep a value; use '--value -' and paste it.");
    File file = new File(source.substring(1));
    if (!(file.isAbsolute() ? file : new File(console.directory().toAbsolutePath().toFile(), file.getPath())).exists())
      throw CommandException.usage("the file after '--value @' does not exist; check its name, or use '--value -'.");
    return file.getPath();
  }
}
