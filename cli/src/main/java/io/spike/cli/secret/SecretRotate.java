package io.spike.cli.secret;

import io.spike.api.ReadMetadataRequest;
import io.spike.api.RotateSecretRequest;
import io.spike.api.Rotation;
import io.spike.api.access.EscapedIds;
import io.spike.api.endpoint.RotationEndpoints;
import io.spike.api.secret.RevocationImpact;
import io.spike.cli.command.ClusterVerb;
import io.spike.cli.command.Console;
import io.spike.cli.command.RotationText;
import io.spike.cli.command.RotationWaiter;
import io.spike.cli.line.Command;
import io.spike.cli.line.CommandException;
import io.spike.cli.line.ExitCode;
import io.spike.cli.line.Flag;
import io.spike.cli.line.ParsedArguments;
import io.spike.client.SpikeClient;
import io.spike.client.SpikeException;
import java.util.List;

/** The {@code spike secret rotate} command: has the rotation controller run a secret's rule now. */
public final class SecretRotate extends ClusterVerb {

  private static final String REVOKE = "--revoke";

  private static final String FORCE = "--force";

  public SecretRotate() {
    super(/* write= */ true);
  }

  @Override
  protected Command declareCommand() {
    return RotationWaiter.addTo(Command
        .named("rotate", "<path>", "Rotate a secret now, by its rotation rule.",
            "Needs a rule from 'spike secret rotation set', and a running 'spike rotator'.",
            "If a rotation is unfinished, this retries it; only --revoke rotates again afterwards.",
            "Exits with 2 if the rotation fails or takes too long; the controller keeps trying.",
            "Exits with 10 if a revocation leaves a credential that may work, or a derived key out of date.",
            "\nExample:\n  spike secret rotate tenants/acme/db --revoke")
        .with(Flag.toggle("also revoke all earlier credentials and end their connections, as after a leak", REVOKE))
        .with(Flag.toggle(
            "rotate outside the maintenance window, or while someone still holds the credential that this invalidates",
            FORCE)));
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
      Rotation rotation = RotationGet.require(client, path);
      if (parsed.has(REVOKE))
        RotationText.warnOfRevocation(console, path, findEffects(client, rotation));
      else if (!parsed.has(FORCE))
        requireNoHolders(client, rotation);
      RotateSecretRequest request = new RotateSecretRequest(path, parsed.has(REVOKE),
          parsed.has(FORCE) && rotation.rule().window() != null);
      int exitCode = waiter.await(client, List.of(client.rotations().rotate(request)), console);
      if (exitCode == ExitCode.OK)
        console.out().println("OK");
      return exitCode;
    };
  }

  /** A failure must not prevent the revocation. */
  private static List<String> findEffects(SpikeClient client, Rotation rotation) {
    try {
      return new RevocationImpact(
          client.call(RotationEndpoints.REVOCATION_IMPACT, new ReadMetadataRequest(rotation.path())), rotation)
          .describe(false);
    } catch (SpikeException e) {
      return List.of("may break more: cannot check its copies and derived keys (" + e.getMessage() + ")");
    }
  }

  /** A second rotation in a row would lock out whoever has not fetched the first one. */
  private static void requireNoHolders(SpikeClient client, Rotation rotation) throws CommandException {
    if (rotation.oldestValidVersion() == 0 || !rotation.id().isEmpty() || !ExposureWarnings.mayCheck(client))
      return;
    List<String> holders = client.rotations().holders(rotation.path()).holders().stream()
        .map(holder -> EscapedIds.toReadable(holder.actor())).toList();
    if (!holders.isEmpty())
      throw new CommandException(ExitCode.CONFLICT, "Nothing was rotated: these identities have not read version "
          + rotation.version() + " yet, and their credential would stop working. Use " + FORCE + " to rotate anyway.",
          holders);
  }
}
