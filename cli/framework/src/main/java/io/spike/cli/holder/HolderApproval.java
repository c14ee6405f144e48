package io.spike.cli.holder;

import io.spike.api.ApproveHoldersRequest;
import io.spike.api.EmptyRequest;
import io.spike.api.HoldersResponse;
import io.spike.api.endpoint.OperatorEndpoints;
import io.spike.cli.command.Confirmation;
import io.spike.cli.command.Console;
import io.spike.cli.line.CommandException;
import io.spike.cli.line.ParsedArguments;
import io.spike.client.SpikeClient;

/** Shows the holders that a restore brought back, and approves them once a person confirms. */
public final class HolderApproval {

  private HolderApproval() {}

  public static HoldersResponse show(SpikeClient client, Console console) {
    HoldersResponse shown = client.call(OperatorEndpoints.LIST_HOLDERS, new EmptyRequest());
    HolderTable.print(shown, console.out());
    console.out().println("Each holder must find this encryption key in 'gpg -K --with-subkey-fingerprints':");
    shown.holders()
        .forEach(holder -> console.out().println("  " + holder.name() + " " + holder.encryptionFingerprint()));
    return shown;
  }

  /** Returns false if the person declines. */
  public static boolean confirm(HoldersResponse shown, SpikeClient recover, ParsedArguments parsed, Console console)
      throws CommandException {
    if (!Confirmation.confirm(parsed, console, "Are these fingerprints and this threshold still correct?"))
      return false;
    recover.call(OperatorEndpoints.APPROVE_HOLDERS, new ApproveHoldersRequest(shown.revision()));
    console.out().println("The holders are approved.");
    return true;
  }
}
