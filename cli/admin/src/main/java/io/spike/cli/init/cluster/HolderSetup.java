package io.spike.cli.init.cluster;

import io.spike.api.AddHolderRequest;
import io.spike.api.ConfirmHolderRequest;
import io.spike.api.EmptyRequest;
import io.spike.api.HolderChallengeRequest;
import io.spike.api.HolderStatus;
import io.spike.api.HoldersResponse;
import io.spike.api.endpoint.OperatorEndpoints;
import io.spike.cli.backup.PublicKeyFile;
import io.spike.cli.command.Confirmation;
import io.spike.cli.command.Console;
import io.spike.cli.holder.HolderApproval;
import io.spike.cli.holder.HolderTable;
import io.spike.cli.io.PrivateFiles;
import io.spike.cli.io.TextFile;
import io.spike.cli.line.Command;
import io.spike.cli.line.CommandException;
import io.spike.cli.line.ExitCode;
import io.spike.cli.line.Flag;
import io.spike.cli.line.ParsedArguments;
import io.spike.client.SpikeClient;
import io.spike.client.SpikeException;
import io.spike.identity.Role;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;

/** Registers, confirms and approves the holders of recovery shards, with the recover role of {@code spike init finish}. */
public record HolderSetup(ClusterAccess cluster, ParsedArguments parsed, List<AddHolderRequest> added,
    List<ConfirmHolderRequest> proofs) {

  public static final String HOLDER = "--holder";
  public static final String PROOF = "--proof";
  private static final String SHARD_PREFIX = "spike:";

  public static Command addTo(Command command) {
    return Confirmation.addTo(command
        .with(
            Flag.value("NAME=FILE", "register a holder's OpenPGP public key, and write a challenge; repeatable", HOLDER)
                .repeatable())
        .with(Flag.value("LINE", "a holder's decrypted challenge, or a file with it; repeatable", PROOF).repeatable()));
  }

  /** Needs no servers. */
  public static HolderSetup read(ClusterAccess cluster, ParsedArguments parsed) throws CommandException {
    List<AddHolderRequest> added = new ArrayList<>();
    for (Map.Entry<String, String> holder : parsed.pairs(HOLDER).entrySet()) {
      added.add(new AddHolderRequest(holder.getKey(), PublicKeyFile.read(holder.getValue(), cluster.console()),
          /* replace= */ false, /* force= */ false));
    }
    List<ConfirmHolderRequest> proofs = new ArrayList<>();
    for (String value : parsed.values(PROOF)) {
      proofs.addAll(readProofs(value.strip(), cluster.console()));
    }
    return new HolderSetup(cluster, parsed, added, proofs);
  }

  /** A file may also have GnuPG's messages. */
  private static List<ConfirmHolderRequest> readProofs(String value, Console console) throws CommandException {
    boolean isLine = value.startsWith(ConfirmHolderRequest.PREFIX) || value.startsWith(SHARD_PREFIX);
    List<ConfirmHolderRequest> proofs = (isLine ? value : TextFile.read(value, console)).lines().map(String::strip)
        .filter(line -> line.startsWith(ConfirmHolderRequest.PREFIX)).map(ConfirmHolderRequest::new).toList();
    if (proofs.isEmpty())
      throw CommandException
          .usage(PROOF + " takes the line that 'gpg --decrypt' prints for a challenge, which starts with '"
              + ConfirmHolderRequest.PREFIX + "'. A line that starts with '" + SHARD_PREFIX + "' is a shard.");
    return proofs;
  }

  public void run() throws IOException, CommandException {
    if (!added.isEmpty() || !proofs.isEmpty())
      register();
    HoldersResponse holders = list();
    if (!holders.ready() && RootKeySetup.countConfirmed(holders) >= holders.threshold())
      approve();
  }

  private void register() throws IOException, CommandException {
    try (SpikeClient recover = cluster.open(Role.RECOVER)) {
      for (AddHolderRequest holder : added) {
        recover.call(OperatorEndpoints.ADD_HOLDER, holder);
        PrivateFiles.write(challengeOf(holder.name()),
            recover.call(OperatorEndpoints.CHALLENGE_HOLDER, new HolderChallengeRequest(holder.name())).message());
      }
      for (ConfirmHolderRequest proof : proofs) {
        recover.call(OperatorEndpoints.CONFIRM_HOLDER, proof);
        // The server has checked this name.
        String name = proof.proof().split(":", -1)[1];
        Files.deleteIfExists(challengeOf(name));
        cluster.console().out().println("Confirmed the holder " + name + ".");
      }
    } catch (SpikeException e) {
      if (e.kind() != SpikeException.Kind.CONFLICT)
        throw e;
      throw new CommandException(ExitCode.CONFLICT, e.getMessage() + ".", List.of(describeOtherChanges()));
    }
  }

  private void approve() throws CommandException {
    Console console = cluster.console();
    try (SpikeClient recover = cluster.open(Role.RECOVER)) {
      console.out().print("\nThe restore has brought back these holders:\n");
      HoldersResponse shown = HolderApproval.show(recover, console);
      if (!(Confirmation.isConfirmed(parsed) || console.isInteractive())
          || !HolderApproval.confirm(shown, recover, parsed, console))
        throw new CommandException(ExitCode.CHANGES,
            "the cluster is restored, but its holders receive no new root key until you approve them.",
            List.of("If they are correct, run '" + cluster.setup().command("finish " + Confirmation.YES) + "'.",
                describeOtherChanges()));
    }
  }

  private String describeOtherChanges() {
    return "To remove a holder or replace a key, use 'spike operator holders' with the recover role"
        + (cluster.spec().usesSpire()
            ? "."
            : ", from '" + cluster.setup().command("certificate NAME --role recover") + "'.");
  }

  /** Prints the challenges to hand out. Returns whether a holder has never returned a proof. */
  public boolean printNextSteps() throws CommandException {
    HoldersResponse holders = list();
    List<HolderStatus> awaited = holders.holders().stream().filter(holder -> !holder.state().equals("revoked")
        && (holder.lastProof() == null || added.stream().anyMatch(each -> each.name().equals(holder.name())))).toList();
    if (awaited.isEmpty())
      return false;
    Console console = cluster.console();
    console.out().println();
    HolderTable.print(holders, console.out());
    console.out()
        .print("\nCompare each fingerprint with its holder by another channel, and send each holder's challenge:\n");
    for (HolderStatus holder : awaited) {
      Path challenge = challengeOf(holder.name());
      console.out().println("  " + (Files.exists(challenge)
          ? challenge
          : "(create one with " + HOLDER + " " + holder.name() + "=FILE)"));
    }
    console.out().print("They run 'gpg --decrypt FILE', and return the line that it prints. Then run:\n");
    console.out().println("  " + cluster.setup().command("finish" + (" " + PROOF + " LINE").repeat(awaited.size())));
    return awaited.stream().anyMatch(holder -> holder.lastProof() == null);
  }

  public boolean hasProofs() {
    return !proofs.isEmpty();
  }

  private HoldersResponse list() throws CommandException {
    try (SpikeClient admin = cluster.open(Role.SUPERUSER)) {
      return admin.call(OperatorEndpoints.LIST_HOLDERS, new EmptyRequest());
    }
  }

  private Path challengeOf(String holder) {
    return cluster.setup().holders().resolve(holder + "-challenge.asc");
  }
}
