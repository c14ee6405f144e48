package io.spike.cli.secret;

import io.spike.api.SecretValues;
import io.spike.api.WriteSecretAnswer;
import io.spike.api.WriteSecretRequest;
import io.spike.cli.ClusterVerb;
import io.spike.cli.CommandException;
import io.spike.cli.Console;
import io.spike.cli.ExitCode;
import io.spike.cli.line.Command;
import io.spike.cli.line.Flag;
import io.spike.cli.line.Parsed;
import java.util.List;
import java.util.OptionalLong;

/** {@code spike secret put} and {@code patch}. */
public final class SecretWrite extends ClusterVerb {

  private static final String LITERAL = "--literal";
  private static final String RAW = "--raw";
  private static final String ENV_FILE = "--env-file";
  private static final String REMOVE = "--remove";

  private final boolean patch;

  private SecretWrite(boolean patch) {
    super(true);
    this.patch = patch;
  }

  /** {@code spike secret put}. */
  public static SecretWrite put() {
    return new SecretWrite(false);
  }

  /** {@code spike secret patch}. */
  public static SecretWrite patch() {
    return new SecretWrite(true);
  }

  @Override
  protected Command declare() {
    Command command = patch
        ? Command.named("patch", "<path> [key=value]...", "Changes some keys of a secret; the others stay as they are.",
            "Makes a new version. Values are given as 'spike secret put' takes them.")
            .with(Flag.value("KEY", "take this key away; may be given again", REMOVE).repeatable())
        : Command.named("put", "<path> <key=value>...", "Puts a new version of a secret.",
            "A value given as - is read from standard input (one value only), @FILE from a file, @base64:FILE from a file",
            "of any bytes. The newline behind a single line is removed; several lines stay as they are. Other values stand",
            "on the command line, where every process of this machine can read them: SPIKE_NO_ARGV_SECRETS=true refuses",
            "that. A JSON object of keys and values comes from @FILE or - without a key.");
    return SecretArguments.addCas(command
        .with(Flag.value("FILE", "take the keys and values of a .env file; pairs beside it win", ENV_FILE).repeatable())
        .with(Flag.toggle("take values that begin with - or @ as they are, as SPIKE does", LITERAL))
        .with(Flag.toggle("keep the newline behind a single line, too", RAW)));
  }

  @Override
  protected Call prepare(Parsed parsed, Console console) throws CommandException {
    List<String> arguments = parsed.arguments(patch || parsed.has(ENV_FILE) ? 1 : 2, Integer.MAX_VALUE);
    String path = SecretArguments.path(arguments.getFirst());
    List<String> removed = parsed.values(REMOVE);
    OptionalLong cas = SecretArguments.cas(parsed);
    SecretValues values = new ValueReader(console, parsed.has(LITERAL), parsed.has(RAW))
        .read(parsed.values(ENV_FILE), arguments.subList(1, arguments.size()));
    if (patch && values.isEmpty() && removed.isEmpty())
      throw CommandException.usage("nothing is to be changed: give key=value, " + ENV_FILE + " or " + REMOVE + " KEY.");
    for (String key : removed) {
      if (values.utf8(key) != null)
        throw CommandException.usage("'" + key + "' is given a value and removed at once.");
    }
    return client -> {
      try (WriteSecretRequest request = new WriteSecretRequest(path, values, patch, removed, cas)) {
        WriteSecretAnswer answer = client.write(request);
        console.out().println("OK");
        tell(answer, console);
      }
      return ExitCode.OK;
    };
  }

  private static void tell(WriteSecretAnswer answer, Console console) {
    if (!answer.lostKeys().isEmpty())
      console.notice("version " + answer.version() + " does not have these keys of the version before: "
          + String.join(", ", answer.lostKeys()) + " ('spike secret patch' keeps them)");
    if (!answer.missingKeys().isEmpty())
      console.notice("there was nothing to remove under " + String.join(", ", answer.missingKeys()));
    for (String neighbour : answer.neighbours()) {
      console.notice("there is another secret whose path differs by slashes alone: " + neighbour);
    }
  }
}
