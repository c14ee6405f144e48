package io.spike.cli.secret;

import io.spike.api.ListRotationsResponse;
import io.spike.api.LoginResult;
import io.spike.api.Rotation;
import io.spike.api.RotationRule;
import io.spike.api.RotationVerification;
import io.spike.api.text.GoDuration;
import io.spike.cli.command.ClusterVerb;
import io.spike.cli.command.Console;
import io.spike.cli.command.RotationText;
import io.spike.cli.line.Command;
import io.spike.cli.line.CommandException;
import io.spike.cli.line.ExitCode;
import io.spike.cli.line.Flag;
import io.spike.cli.line.ParsedArguments;
import io.spike.cli.output.Fields;
import io.spike.cli.output.Format;
import io.spike.cli.output.Renderer;
import io.spike.cli.output.Table;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** The {@code spike secret rotation list} command. */
public final class RotationList extends ClusterVerb {

  private static final String CHECK = "--check";
  private static final long DAY_SECONDS = Duration.ofDays(1).toSeconds();

  public RotationList() {
    super(/* write= */ false);
  }

  @Override
  protected Command declareCommand() {
    return Format.addTo(Command
        .named("list", "[prefix]", "List rotation rules and their status.",
            "Exits with 9 if a sealed or suspended tenant's rules are missing.")
        .with(Flag.toggle(
            "exit with 10 if a rule has failed, is overdue or is waiting after a restore, and with 9 if one is untested",
            CHECK)));
  }

  @Override
  protected Call prepareCall(ParsedArguments parsed, Console console) throws CommandException {
    String prefix = String.join("", parsed.arguments(0, 1));
    Format format = Format.of(parsed);
    return client -> {
      ListRotationsResponse found = client.rotations().list(prefix);
      Table table = new Table("PATH", "STATE", "TARGET", "EVERY", "ROTATED", "NEXT", "TESTED", "ERROR");
      found.rotations().forEach(each -> table.row(each.path(), each.displayState(), target(each.rule()),
          interval(each.rule().everySeconds()), time(each.rotatedAt()), time(each.nextAttempt()),
          time(Optional.ofNullable(each.verification()).map(RotationVerification::testedAt).orElse(null)),
          each.error()));
      new Renderer(console.out(), format).print(found.rotations().stream().map(RotationList::document).toList(),
          () -> table.print(console.out()));
      boolean isIncomplete = !found.skippedTenants().isEmpty();
      if (isIncomplete)
        console.notice("the rules of these tenants are missing: " + String.join(", ", found.skippedTenants()));
      if (found.rotations().stream().anyMatch(RotationText::lacksTests))
        console.notice("warning: " + RotationText.NOT_TESTED);
      if (parsed.has(CHECK) && found.rotations().stream()
          .anyMatch(Rotation::isFailedOrOverdue))
        return ExitCode.CHANGES;
      if (parsed.has(CHECK)
          && found.rotations().stream().anyMatch(each -> each.displayState().equals(Rotation.UNTESTED))) {
        console.notice("some rules have not been tested since they changed; repeat the check once the controller has");
        return ExitCode.INCOMPLETE;
      }
      return isIncomplete ? ExitCode.INCOMPLETE : ExitCode.OK;
    };
  }

  static Fields document(Rotation rotation) {
    RotationRule rule = rotation.rule();
    return new Fields().add("path", rotation.path()).add("state", rotation.state().wire()).add("target", rule.target())
        .add("keys", rule.keys()).add("userKey", rule.userKey()).add("length", rule.length())
        .add("everySeconds", rule.everySeconds()).add("maxWaitSeconds", rule.maxWaitSeconds())
        .add("rotatedAt", rotation.rotatedAt()).add("version", rotation.version())
        .add("oldestValidVersion", rotation.oldestValidVersion()).add("nextAttempt", rotation.nextAttempt())
        .add("failures", rotation.failures()).add("error", rotation.error()).add("waiting", rotation.waiting())
        .add("window", rule.window())
        .add("derivedKeys",
            rule.derivedKeys().stream().map(each -> new Fields().add("path", each.fullPath(rotation.path()))
                .add("key", each.key()).add("template", each.template())).toList())
        .add("warnings", RotationText.warnings(rotation))
        .add("verification", Optional.ofNullable(rotation.verification()).map(RotationList::document).orElse(null));
  }

  private static Fields document(RotationVerification verification) {
    LoginResult login = verification.login();
    return new Fields()
        .add("login",
            login == null
                ? null
                : new Fields().add("outcome", login.outcome().wire()).add("version", login.version()).add("error",
                    login.error()))
        .add("testedAt", verification.testedAt()).add("nextTest", verification.nextTest())
        .add("derivedError", verification.derivedError()).add("examinedVersion", verification.examinedVersion())
        .add("credentials", verification.credentials().stream().map(each -> new Fields().add("user", each.user())
            .add("firstVersion", each.firstVersion()).add("lastVersion", each.lastVersion())
            .add("state", each.state().wire())).toList());
  }

  static String target(RotationRule rule) {
    return rule.target().isEmpty() ? "(generated)" : rule.target();
  }

  static String interval(long seconds) {
    return seconds == 0
        ? "-"
        : seconds % DAY_SECONDS == 0 ? seconds / DAY_SECONDS + "d" : GoDuration.format(Duration.ofSeconds(seconds));
  }

  static String time(@Nullable Instant time) {
    return time == null ? "-" : Renderer.text(time.truncatedTo(ChronoUnit.SECONDS));
  }
}
