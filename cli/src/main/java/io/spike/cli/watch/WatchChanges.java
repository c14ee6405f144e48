package io.spike.cli.watch;

import io.spike.api.Change;
import io.spike.api.Position;
import io.spike.api.text.ShellWord;
import io.spike.api.wire.Codecs;
import io.spike.api.wire.RawJson;
import io.spike.cli.command.ClusterVerb;
import io.spike.cli.command.Console;
import io.spike.cli.line.Command;
import io.spike.cli.line.CommandException;
import io.spike.cli.line.ExitCode;
import io.spike.cli.line.Flag;
import io.spike.cli.line.ParsedArguments;
import io.spike.cli.output.Format;
import io.spike.cli.output.Renderer;
import io.spike.client.Changes.Include;
import io.spike.client.SpikeException;
import io.spike.client.SpikeException.Kind;
import io.spike.client.Watch;
import java.io.PrintStream;
import java.time.temporal.ChronoUnit;
import java.util.EnumSet;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** {@code spike watch}: prints changes to secrets and policies until interrupted. */
public final class WatchChanges extends ClusterVerb {

  private static final String FROM = "--from";
  private static final String INCLUDE = "--include";
  /** The HTTP status of a watch that started successfully. */
  private static final int STREAM_STARTED = 200;

  public WatchChanges() {
    super(/* write= */ false);
  }

  @Override
  protected Command declareCommand() {
    return Format.addTo(Command.named("watch", "[path]", "Stream changes to secrets and policies until interrupted.",
        "Watches one secret or a folder recursively; without a path, all secrets and policies that "
            + "you can read.",
        "Secret values are never shown. Reconnects automatically if a node stops. Exits with 3 if you lose read",
        "access to everything being watched. To react to changes, use 'spike run --watch'.")
        .with(Flag.value("POSITION", "start after this log position, such as 1.42 (default: now)", FROM))
        .with(
            Flag.value("EVENTS", "also report these events: metadata, expiry, or both separated by a comma", INCLUDE)));
  }

  @Override
  protected boolean isLongRunning(ParsedArguments parsed) {
    return true;
  }

  @Override
  protected Call prepareCall(ParsedArguments parsed, Console console) throws CommandException {
    List<String> arguments = parsed.arguments(0, 1);
    Format format = Format.of(parsed);
    if (format == Format.YAML)
      throw CommandException.usage("this command does not support YAML; use -f json for one object per line.");
    Position from = from(parsed);
    Set<Include> include = include(parsed);
    return client -> {
      try (Watch watch = client.changes().watch(arguments.isEmpty() ? "" : arguments.getFirst(), from, include)) {
        for (Change change; (change = watch.next()) != null;) {
          print(console.out(), format, change);
          console.flush();
        }
        return ExitCode.OK;
      } catch (SpikeException e) {
        if (e.kind() != Kind.DENIED || e.status() != STREAM_STARTED)
          throw e;
        throw new CommandException(ExitCode.DENIED,
            "Permission denied: read access was revoked. For the reason, an administrator can run: spike why "
                + ShellWord.of(e.requestId()));
      }
    };
  }

  private static Set<Include> include(ParsedArguments parsed) throws CommandException {
    Set<Include> include = EnumSet.noneOf(Include.class);
    if (parsed.has(INCLUDE)) {
      for (String word : parsed.value(INCLUDE, "").split(",", -1)) {
        include.add(switch (word) {
          case "metadata" -> Include.METADATA;
          case "expiry" -> Include.EXPIRY;
          default -> throw CommandException.usage(INCLUDE + ": use metadata, expiry, or both separated by a comma.");
        });
      }
    }
    return include;
  }

  private static @Nullable Position from(ParsedArguments parsed) throws CommandException {
    try {
      return parsed.has(FROM) ? Position.parse(parsed.value(FROM, "")) : null;
    } catch (IllegalArgumentException e) {
      throw CommandException.usage(FROM + ": " + e.getMessage() + ".");
    }
  }

  private static void print(PrintStream out, Format format, Change change) {
    new Renderer(out, format).printRecord(RawJson.of(Codecs.of(Change.class).encode(change)),
        () -> out.println(change.position()
            + "  " + change.time().truncatedTo(ChronoUnit.MILLIS) + "  " + change.kind() + "  "
            + subject(change)
            + change.versions().stream().map(version -> "  v" + version).collect(Collectors.joining())));
  }

  private static String subject(Change change) {
    if (!change.path().isEmpty())
      return change.path();
    return "policy " + change.policy() + (change.tenant().isEmpty() ? "" : " of tenant " + change.tenant());
  }
}
