package io.spike.cli.command;

import io.spike.api.BlockLoginRequest;
import io.spike.cli.line.CommandException;
import java.util.Objects;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Parses a login as audit records show it. */
public final class LoginArgument {
  private static final Pattern LOGIN = Pattern.compile("(?:tenants/([^/:]+)/)?([^:*]+):([^*]+)");

  private LoginArgument() {}

  public static BlockLoginRequest parse(String login) throws CommandException {
    Matcher names = LOGIN.matcher(login);
    if (!names.matches() || login.startsWith("spiffe://"))
      throw CommandException
          .usage("a login is ISSUER:SUBJECT, without wildcards; find it with 'spike audit query --group-by login'.");
    return new BlockLoginRequest(Objects.requireNonNullElse(names.group(1), ""), names.group(2), names.group(3));
  }
}
