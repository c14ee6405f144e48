package io.spike.cli.operator;

import io.spike.api.RootKeyStatus;
import io.spike.api.RotateAnswer;
import io.spike.api.RotateRequest;
import io.spike.cli.command.ClusterVerb;
import io.spike.cli.command.Confirmation;
import io.spike.cli.command.Console;
import io.spike.cli.line.Command;
import io.spike.cli.line.CommandException;
import io.spike.cli.line.ExitCode;
import io.spike.cli.line.Flag;
import io.spike.cli.line.ParsedArguments;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The {@code spike operator rotate root} command: rotates the root key, after warning if that would leave backups or
 * the cluster without usable recovery shards. An epoch is a version of the root key.
 */
public final class OperatorRotateRoot extends ClusterVerb {

  private static final String DROP_OLD_RECOVERY = "--drop-old-recovery";

  public OperatorRotateRoot() {
    super(/* write= */ true);
  }

  @Override
  protected Command declareCommand() {
    return Confirmation.addTo(Command.named("root", "", "Rotate the root key without downtime.",
        "Distributes new shards to the Keepers, then rewraps all keys; 'spike status' shows progress. Then export\n"
            + "the new recovery shards at once with 'spike operator shards export', which completes the rotation. Until\n"
            + "then, the old shards unseal this cluster, but restore no later change from a continuous backup.")
        .with(Flag.toggle("complete a new or pending rotation without exporting recovery shards; the old shards stop "
            + "working and nobody holds new ones", DROP_OLD_RECOVERY)));
  }

  @Override
  protected Call prepareCall(ParsedArguments parsed, Console console) throws CommandException {
    parsed.arguments(0, 0);
    boolean dropOldShards = parsed.has(DROP_OLD_RECOVERY);
    return client -> {
      List<String> risks = risks(client.cluster().rootKey(), dropOldShards);
      if (!risks.isEmpty() && !Confirmation.warnAndConfirm(parsed, console, String.join("; ", risks)))
        return ExitCode.OK;
      RotateAnswer response = client.rotate(RotateRequest.root(dropOldShards));
      console.out().println("The root key is now at epoch " + response.epoch()
          + (response.rotation() == null ? "." : ": " + response.rotation() + "."));
      console.notice("run 'spike operator shards export' now: until you do, nobody can restore later changes from a "
          + "continuous backup");
      console.notice(
          "existing backups can be decrypted only with the old recovery shards; keep those shards until "
              + "you delete the backups. If no backups are scheduled, run 'spike operator backup save' when "
              + "the rotation is complete.");
      console.notice("if the old root key may have leaked, now run 'spike operator rotate tenant' and 'rotate cipher' "
          + "for every tenant, including any that you rotated before this command");
      return ExitCode.OK;
    };
  }

  private static List<String> risks(@Nullable RootKeyStatus key, boolean dropOldShards) {
    List<String> risks = new ArrayList<>();
    if (key != null && key.rotation() == null && key.recovery() != key.epoch())
      risks.add("the recovery shards of root epoch " + key.epoch() + " were never exported, and a rotation discards "
          + "them: unless you run 'spike operator shards export' first, backups of that epoch can never be restored");
    if (dropOldShards)
      risks.add("after " + DROP_OLD_RECOVERY
          + ", nobody has valid recovery shards: a total outage loses all data until you run "
          + "'spike operator shards export'");
    return risks;
  }
}
