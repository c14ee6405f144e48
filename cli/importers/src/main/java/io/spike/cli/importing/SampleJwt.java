package io.spike.cli.importing;

import io.spike.cli.command.Console;
import io.spike.cli.io.TextFile;
import io.spike.cli.line.CommandException;
import io.spike.cli.line.Flag;
import io.spike.cli.line.ParsedArguments;
import java.util.ArrayList;
import java.util.List;

/**
 * A JWT that Vault accepts, with which {@code --verify} tries a login.
 *
 * @param login {@code METHOD/ROLE}, or only the method for its default role
 */
record SampleJwt(String login, String file, String jwt) {

  static final String FLAG = "--sample-jwt";

  static Flag flag() {
    return Flag
        .value("METHOD[/ROLE]=FILE", "with --verify, log in here with a JWT that Vault accepts; repeatable", FLAG)
        .repeatable();
  }

  static List<SampleJwt> read(ParsedArguments parsed, Console console) throws CommandException {
    List<SampleJwt> samples = new ArrayList<>();
    for (String pair : parsed.values(FLAG)) {
      String[] parts = pair.split("=", 2);
      // An error about a missing file would print a JWT that was passed in its place.
      if (parts.length < 2 || parts[1].isEmpty() || pair.contains("eyJ"))
        throw CommandException
            .usage(FLAG + " takes a role and the name of a file, as in " + FLAG + " ci/deploy=job.jwt.");
      String jwt = TextFile.read(parts[1], console).strip();
      if (!jwt.matches("[\\w=-]+(\\.[\\w=-]+){2}"))
        throw CommandException.usage(parts[1] + " must contain one JWT and nothing else.");
      samples.add(new SampleJwt(IssuerOverrides.methodName(parts[0]), parts[1], jwt));
    }
    return samples;
  }

  /** Omits the JWT. */
  @Override
  public String toString() {
    return "SampleJwt[" + login + "]";
  }
}
