package io.spike.cli.secret;

import io.spike.api.LoginResult;
import io.spike.api.Rotation;
import io.spike.api.RotationVerification;
import io.spike.cli.command.ClusterVerb;
import io.spike.cli.command.Console;
import io.spike.cli.command.RotationWaiter;
import io.spike.cli.line.Command;
import io.spike.cli.line.CommandException;
import io.spike.cli.line.ExitCode;
import io.spike.cli.line.ParsedArguments;
import java.util.Objects;

/** The {@code spike secret rotation test} command. */
public final class RotationRetest extends ClusterVerb {
  public RotationRetest() {
    super(/* write= */ true);
  }

  @Override
  protected Command declareCommand() {
    return RotationWaiter
        .addTo(Command.named("test", "<path>", "Have the controller log in with the published credential now.",
            "Unlike its own tests, this also tries a password that was rejected before.",
            "Exits with 10 if the login fails or a derived key cannot be updated."));
  }

  @Override
  protected boolean isLongRunning(ParsedArguments parsed) {
    return true;
  }

  @Override
  protected Call prepareCall(ParsedArguments parsed, Console console) throws CommandException {
    String path = SecretArguments.path(parsed.arguments(1, 1).getFirst());
    RotationWaiter waiter = RotationWaiter.of(parsed);
    return client -> {
      client.rotations().test(path);
      Rotation tested = waiter.awaitTest(client, path).orElse(null);
      if (tested == null) {
        console.notice("requested a test of " + path);
        return ExitCode.OK;
      }
      RotationVerification found = Objects.requireNonNull(tested.verification());
      console.out().println(RotationGet.lastTest(tested.rule(), found));
      if (!found.derivedError().isEmpty())
        console.notice(found.derivedError());
      return Objects.requireNonNull(found.login()).outcome() == LoginResult.Outcome.ACCEPTED
          && found.derivedError().isEmpty()
              ? ExitCode.OK
              : ExitCode.CHANGES;
    };
  }
}
