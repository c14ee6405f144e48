package io.spike.cli.operator;

import io.spike.api.KeeperCountRequest;
import io.spike.api.RootKeyStatus;
import io.spike.api.RotateAnswer;
import io.spike.api.RotateRequest;
import io.spike.api.endpoint.OperatorEndpoints;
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
  private static final String KEEPERS = "--keepers";
  private static final String THRESHOLD = "--threshold";

  public OperatorRotateRoot() {
    super(/* write= */ true);
  }

  @Override
  protected Command declareCommand() {
    return Confirmation.addTo(Command.named("root", "", "Rotate the root key without downtime.",
        "Distributes new shards to the Keepers, then rewraps all keys; 'spike status' shows progress. Then export\n"
            + "the new recovery shards at once with 'spike operator shards export', which completes the rotation. Until\n"
            + "then, the old shards unseal this cluster, but restore no later change from a continuous backup.\n"
            + "With 'spike operator holders', no export is needed.")
        .with(Flag.value("N", "split the new key among the first N Keepers of SPIKE_NEXUS_KEEPER_PEERS", KEEPERS))
        .with(Flag.value("K", "with --keepers, how many of them unseal a node (default: a majority)", THRESHOLD))
        .with(Flag.toggle("complete a new or pending rotation without exporting recovery shards; the old shards stop "
            + "working and nobody holds new ones", DROP_OLD_RECOVERY)));
  }

  @Override
  protected Call prepareCall(ParsedArguments parsed, Console console) throws CommandException {
    parsed.arguments(0, 0);
    boolean dropOldShards = parsed.has(DROP_OLD_RECOVERY);
    KeeperCountRequest keepers = keeperCount(parsed);
    return client -> {
      RootKeyStatus before = client.cluster().rootKey();
      List<String> risks = risks(before, dropOldShards);
      if (!risks.isEmpty() && !Confirmation.warnAndConfirm(parsed, console, String.join("; ", risks)))
        return ExitCode.OK;
      RotateAnswer response = keepers == null
          ? client.rotate(RotateRequest.root(dropOldShards))
          : client.call(OperatorEndpoints.KEEPER_COUNT, keepers);
      if (keepers != null) {
        if (before != null && before.epoch() == response.epoch() && response.rotation() == null) {
          console.out()
              .println("The root key already has this number of shards and this threshold; nothing was changed.");
          return ExitCode.OK;
        }
        console.notice("keep all Keepers running and listed until 'spike status' shows that the rotation is complete");
      }
      console.out().println("The root key is now at epoch " + response.epoch()
          + (response.rotation() == null ? "." : ": " + response.rotation() + "."));
      if (before != null && before.hasReadyHolders()) {
        console.notice("the rotation closes by itself once the holders' new shards are at the backup target");
      } else {
        console.notice("run 'spike operator shards export' now: until you do, nobody can restore later changes from a "
            + "continuous backup");
        console.notice(
            "existing backups can be decrypted only with the old recovery shards; keep those shards until "
                + "you delete the backups. If no backups are scheduled, run 'spike operator backup save' when "
                + "the rotation is complete.");
      }
      console.notice(
          "if the old root key may have leaked, this is not enough: run 'spike operator rotate all' once the rotation is complete");
      return ExitCode.OK;
    };
  }

  private static @Nullable KeeperCountRequest keeperCount(ParsedArguments parsed) throws CommandException {
    parsed.rejectDependentsWithout(KEEPERS, THRESHOLD);
    parsed.rejectTogether(KEEPERS, DROP_OLD_RECOVERY);
    if (!parsed.has(KEEPERS))
      return null;
    int count = parsed.number(KEEPERS);
    return new KeeperCountRequest(count, parsed.has(THRESHOLD) ? parsed.number(THRESHOLD) : count / 2 + 1);
  }

  private static List<String> risks(@Nullable RootKeyStatus key, boolean dropOldShards) {
    List<String> risks = new ArrayList<>();
    if (key != null && key.rotation() == null && key.recovery() != key.epoch())
      risks.add("the recovery shards of root epoch " + key.epoch() + " were never exported, and a rotation discards "
          + "them: unless you run 'spike operator shards export' first, backups of that epoch can never be restored");
    if (key != null && key.holders() != null && !key.holders().holders().isEmpty() && !key.hasReadyHolders())
      risks
          .add("the holders cannot receive a new root key (" + key.holders().summary() + "), so no later change can be "
              + "restored until they can, or until you run 'spike operator shards export'");
    if (dropOldShards)
      risks.add("after " + DROP_OLD_RECOVERY
          + ", nobody has valid recovery shards: a total outage loses all data until you run "
          + "'spike operator shards export'");
    return risks;
  }
}
