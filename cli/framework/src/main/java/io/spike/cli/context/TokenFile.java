package io.spike.cli.context;

import io.spike.api.LoginAnswer;
import io.spike.api.text.ShellWord;
import io.spike.api.wire.RawJson;
import io.spike.cli.command.Console;
import io.spike.cli.line.CommandException;
import io.spike.cli.output.Fields;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFileAttributeView;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Instant;
import java.time.format.DateTimeParseException;
import java.time.temporal.ChronoUnit;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * The file that stores the tokens of {@code spike login}. Each is stored with all settings of its context (the cluster
 * and the way to log in) and is found only by them, so that editing or replacing the configuration file cannot send a
 * token to another cluster.
 */
public final class TokenFile {

  private final Path file;
  private final Map<Context, LoginAnswer> tokens = new LinkedHashMap<>();

  private TokenFile(Path file) {
    this.file = file;
  }

  static TokenFile read(Path file) throws CommandException {
    TokenFile stored = new TokenFile(file);
    if (!Files.exists(file))
      return stored;
    requireOwnerOnly(file);
    try {
      JsonFiles.read(file).forEach((name, json) -> {
        Map<String, RawJson> entry = JsonFiles.members(json, "an entry");
        stored.put(Context.fromJson(name, entry.getOrDefault("context", RawJson.NULL)),
            new LoginAnswer(JsonFiles.string(entry.get("token"), "token"),
                JsonFiles.string(entry.get("spiffeId"), "spiffeId"),
                Instant.parse(JsonFiles.string(entry.get("expires"), "expires")), null));
      });
    } catch (IllegalArgumentException | DateTimeParseException _) {
      throw CommandException.usage("the token file '" + file + "' is damaged; remove it and run 'spike login'.");
    }
    return stored;
  }

  private static void requireOwnerOnly(Path file) throws CommandException {
    PosixFileAttributeView view = Files.getFileAttributeView(file, PosixFileAttributeView.class);
    try {
      if (view != null && !PosixFilePermissions.toString(view.readAttributes().permissions()).endsWith("------"))
        throw CommandException
            .usage("other users can access the token file; run: chmod 600 " + ShellWord.of(file.toString()));
    } catch (IOException e) {
      throw CommandException.usage("the file '" + file + "' cannot be read: " + e.getMessage() + ".");
    }
  }

  /** When a token expires, for messages. */
  public static Instant expiry(LoginAnswer login) {
    return login.expires().truncatedTo(ChronoUnit.SECONDS);
  }

  /** The token of this context, which may have expired; null if there is none. */
  public @Nullable LoginAnswer get(Context context) {
    return tokens.get(context);
  }

  public void put(Context context, LoginAnswer login) {
    tokens.put(context, login);
  }

  public void remove(Context context) {
    tokens.remove(context);
  }

  /** Writes the tokens of {@code contexts}, and drops all others. */
  void write(Collection<Context> contexts, Console console) throws CommandException, IOException {
    tokens.keySet().retainAll(contexts);
    if (tokens.isEmpty()) {
      Files.deleteIfExists(file);
      return;
    }
    Fields all = new Fields();
    tokens.forEach((context, login) -> all.add(context.name(), new Fields().add("token", login.token())
        .add("spiffeId", login.spiffeId()).add("expires", login.expires())
        .add("context", context.addTo(new Fields()))));
    JsonFiles.write(file, all, console);
  }
}
