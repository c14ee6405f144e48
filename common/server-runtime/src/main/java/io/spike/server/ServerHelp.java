package io.spike.server;

import io.spike.api.config.Option;
import java.util.List;

/** The {@code --help} text of a server, generated from its settings. */
final class ServerHelp {

  private ServerHelp() {}

  static boolean isRequested(List<String> arguments) {
    return arguments.contains("--help") || arguments.contains("-h");
  }

  static String of(String command, List<? extends Option> options) {
    StringBuilder text = new StringBuilder("""
        Runs a %1$s server in the foreground until it receives SIGTERM.
        Flags override environment variables, which override the --config file (lines of VARIABLE=value).
        docs/reference/configure.md describes each setting.

        Usage: spike %1$s [--config FILE] [--flag VALUE]...

        """.formatted(command));
    String row = "  %-" + options.stream().mapToInt(option -> option.flag().length()).max().orElse(1) + "s  %-"
        + options.stream().mapToInt(option -> option.variable().length()).max().orElse(1) + "s  %s";
    text.append(row.formatted("FLAG", "VARIABLE", "DEFAULT")).append('\n');
    for (Option option : options) {
      String fallback = option.fallback();
      text.append(row.formatted(option.flag(), option.variable(), fallback == null ? "" : fallback).stripTrailing())
          .append('\n');
    }
    return text.toString();
  }
}
