package io.spike.cli.export;

import io.spike.cli.ClusterVerb;
import io.spike.cli.CommandException;
import io.spike.cli.Console;
import io.spike.cli.ExitCode;
import io.spike.cli.line.Command;
import io.spike.cli.line.Flag;
import io.spike.cli.line.Parsed;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import org.jspecify.annotations.Nullable;

/** {@code spike audit export}: a process of its own for each sink, so that one that is dead holds up nothing else. */
public final class AuditExport extends ClusterVerb {

  private static final String STATE = "--state";
  private static final String ONCE = "--once";
  /** With the backoff, about half a minute: a scheduled job must end. */
  private static final int ATTEMPTS_OF_ONE_RUN = 6;

  /** Reads. */
  public AuditExport() {
    super(false);
  }

  @Override
  protected Command declare() {
    return SinkOptions.addTo(Command.named("export", "<sink>",
        "Gives the log to a file, a syslog server or an HTTP endpoint as it grows.",
        "The sink is a file's name, syslog+tls://host:6514 or https://host/path. It gets what 'spike audit tail' prints, each",
        "line at least once; the state file keeps how far it is, so that the next run goes on there. Entries of a",
        "sealed tenant follow once it is unsealed. Exit code 9: the export is incomplete, and standard error says what is missing.")
        .with(Flag.value("FILE", "keeps the position that the sink has reached", STATE))
        .with(Flag.value("POSITION", "begin behind this one where there is no state yet (default: the beginning)",
            AuditTail.FROM))
        .with(Flag.toggle("end at the newest entry instead of waiting for more", ONCE)));
  }

  @Override
  protected boolean isLong(Parsed parsed) {
    return true;
  }

  @Override
  protected Call prepare(Parsed parsed, Console console) throws CommandException {
    String name = parsed.arguments(1, 1).getFirst();
    if (parsed.value(STATE, "").isEmpty())
      throw CommandException.usage(STATE + " is missing.");
    Path state = console.directory().resolve(parsed.value(STATE, ""));
    boolean once = parsed.has(ONCE);
    Sink sink = new RetryingSink(new SinkOptions(parsed, console).sink(name),
        once ? ATTEMPTS_OF_ONE_RUN : Long.MAX_VALUE, Duration.ofSeconds(1), console::notice);
    Cursor reached = reached(state, parsed);
    return client -> {
      try (sink) {
        Follower follower = new Follower(client, sink, console::notice, cursor -> cursor.write(state));
        if (reached != null)
          follower.resume(reached);
        follower.run(once);
        return ExitCode.OK;
      } catch (IOException e) {
        throw new CommandException(ExitCode.UNAVAILABLE, "The export ends here: " + e.getMessage() + ".");
      }
    };
  }

  private static @Nullable Cursor reached(Path state, Parsed parsed) throws CommandException {
    try {
      if (Files.exists(state))
        return Cursor.read(state);
    } catch (IOException | IllegalArgumentException e) {
      throw CommandException.usage(STATE + ": '" + state + "' holds no position: " + e.getMessage() + ".");
    }
    return parsed.has(AuditTail.FROM) ? new Cursor(AuditTail.position(parsed, AuditTail.FROM)) : null;
  }
}
