package io.spike.cli.context;

import io.spike.api.LoginAnswer;
import io.spike.cli.command.Console;
import io.spike.cli.line.CommandException;
import io.spike.cli.output.Fields;
import java.time.Instant;
import org.jspecify.annotations.Nullable;

/**
 * A context (named connection settings) as {@code spike context list} and {@code show} print it: with its login, but
 * never the token.
 */
record ContextStatus(Context context, boolean current, @Nullable LoginAnswer login) {

  static ContextStatus of(Context context, ConfigFile config, Console console) throws CommandException {
    return new ContextStatus(context, context.name().equals(config.selectedName("", console)),
        config.tokens().get(context));
  }

  Fields document() {
    Fields fields = context.addTo(new Fields().add("name", context.name()).add("current", current));
    return login == null ? fields : fields.add("spiffeId", login.spiffeId()).add("expires", login.expires());
  }

  String loginText() {
    if (login == null)
      return context.has(Setting.ISSUER) ? "not logged in" : "-";
    return (login.expires().isAfter(Instant.now()) ? "expires " : "expired ") + TokenFile.expiry(login);
  }
}
