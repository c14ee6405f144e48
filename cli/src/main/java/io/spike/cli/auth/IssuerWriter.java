package io.spike.cli.auth;

import io.spike.api.Issuer;
import io.spike.api.IssuerChange;
import io.spike.api.IssuerRole;
import io.spike.api.IssuersAnswer;
import io.spike.cli.command.Confirmation;
import io.spike.cli.command.Console;
import io.spike.cli.config.kind.IssuerWrite;
import io.spike.cli.line.Command;
import io.spike.cli.line.CommandException;
import io.spike.cli.line.ExitCode;
import io.spike.cli.line.Flag;
import io.spike.cli.line.ParsedArguments;
import io.spike.client.SpikeClient;
import io.spike.client.SpikeException;
import java.util.List;
import java.util.Objects;
import java.util.Optional;

/**
 * Stores a trusted JWT issuer in the cluster for a {@code spike auth} command, or only checks it in a dry run, and
 * reports the effects.
 */
record IssuerWriter(SpikeClient client, ParsedArguments parsed, Console console) {

  private static final String DRY_RUN = "--dry-run";

  static Command addDryRunTo(Command command) {
    return command.with(Flag.toggle("validate the change and show its effects, without making it", DRY_RUN));
  }

  /** The flags of a command that calls {@link #replace}. */
  static Command addTo(Command command) {
    return Confirmation.addTo(addDryRunTo(command));
  }

  boolean isDryRun() {
    return parsed.has(DRY_RUN);
  }

  /** @param nextStep a sentence that follows the confirmation; may be empty */
  void create(Issuer desired, String nextStep) throws CommandException {
    IssuersAnswer response = send(new IssuerWrite(desired, 0), isDryRun());
    console.out().println("Issuer '" + desired.name()
        + (isDryRun() ? "' would be created (dry run)." : ("' created. " + nextStep).strip()));
    IssuerLookup.printWarnings(console, response);
  }

  /** Prints the server's review of the change, and needs a confirmation if it removes something. */
  void replace(Issuer old, Issuer desired) throws CommandException {
    IssuersAnswer review = send(replacement(old, desired), true);
    boolean removes = printChanges(review, onlyAddsRoles(old, desired));
    if (isDryRun())
      printOutcome(old, desired, review);
    else if (!removes || Confirmation.confirm(parsed, console, "Continue?"))
      replaceConfirmed(old, desired);
  }

  /** Creates or replaces the issuer. */
  void apply(Issuer desired) throws CommandException {
    Optional<Issuer> old = IssuerLookup.find(client, desired.tenant(), desired.name());
    if (old.isPresent())
      replace(old.get(), desired);
    else
      create(desired, "");
  }

  private static IssuerWrite replacement(Issuer old, Issuer desired) {
    return new IssuerWrite(desired, old.version());
  }

  /** The server refuses a role that would get another subject's grant, but one with groups gets those of the groups. */
  private static boolean onlyAddsRoles(Issuer old, Issuer desired) {
    return desired.roles().containsAll(old.roles()) && desired.with(old.roles(), old.version()).equals(old)
        && desired.roles().stream().allMatch(role -> old.roles().contains(role) || role.groupsClaim().isEmpty());
  }

  /** Returns whether the change may remove a role or a condition. */
  private boolean printChanges(IssuersAnswer review, boolean onlyAddsRoles) {
    List<IssuerChange> changes = Objects.requireNonNullElse(review.changes(), List.of());
    List<IssuerChange> removals = changes.stream().filter(IssuerChange::removal).toList();
    if (!removals.isEmpty())
      printList("this change removes", removals);
    if (review.mayWidenAccess() && !onlyAddsRoles)
      printList("this change may widen access", changes.stream().filter(change -> !change.removal()).toList());
    return !removals.isEmpty();
  }

  private void printList(String title, List<IssuerChange> changes) {
    console.notice(title + (changes.isEmpty() ? "" : ":"));
    changes.forEach(change -> console.err().println("  " + change.text()));
  }

  /** Replaces {@code old}, and says which tokens that revoked. */
  void replaceConfirmed(Issuer old, Issuer desired) throws CommandException {
    printOutcome(old, desired, send(replacement(old, desired), isDryRun()));
  }

  private void printOutcome(Issuer old, Issuer desired, IssuersAnswer response) {
    Issuer updated = response.issuers().getFirst();
    String outcome = isDryRun() ? "would be updated (dry run)" : "updated";
    console.out().println("Issuer '" + updated.name() + "' "
        + (updated.equals(old) && !(isDryRun() && desired.hasLiteralClientSecret()) ? "is unchanged" : outcome) + ".");
    List<String> revoked = IssuerWrite.revokedRoles(old, response).stream().map(IssuerRole::name).toList();
    if (!revoked.isEmpty())
      console.out()
          .println("Existing " + IssuerWrite.credentials(old) + " of these roles "
              + (isDryRun() ? "would no longer be" : "are no longer")
              + " valid: " + String.join(", ", revoked));
    IssuerLookup.printWarnings(console, response);
  }

  private IssuersAnswer send(IssuerWrite write, boolean isDryRun) throws CommandException {
    try {
      return write.send(client, isDryRun);
    } catch (SpikeException e) {
      if (e.kind() == SpikeException.Kind.NOT_FOUND)
        throw new CommandException(ExitCode.NOT_FOUND,
            "the issuer's tenant does not exist; create it with 'spike tenant create'.");
      if (e.currentVersion().isEmpty())
        throw e;
      throw new CommandException(ExitCode.CONFLICT,
          "issuer '" + write.desired().name() + "' " + (write.expectedVersion() == 0
              ? "already exists; change it with 'spike auth issuer update'."
              : "was changed by someone else just now; run the command again."));
    }
  }
}
