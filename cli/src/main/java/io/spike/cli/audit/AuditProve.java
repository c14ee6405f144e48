package io.spike.cli.audit;

import io.spike.api.AuditBundle;
import io.spike.api.AuditSpan;
import io.spike.api.wire.Codecs;
import io.spike.api.wire.JsonText;
import io.spike.cli.command.ClusterVerb;
import io.spike.cli.command.Console;
import io.spike.cli.command.EntryPosition;
import io.spike.cli.line.Command;
import io.spike.cli.line.CommandException;
import io.spike.cli.line.ExitCode;
import io.spike.cli.line.Flag;
import io.spike.cli.line.ParsedArguments;
import io.spike.client.audit.BundleVerifier;
import io.spike.client.audit.UnprovenException;
import java.util.List;

/**
 * The {@code spike audit prove} command: exports a Merkle proof of one log entry (a bundle) or of a range of entries (a
 * span), for offline verification.
 */
public final class AuditProve extends ClusterVerb {

  private static final String OUTPUT = "--output";
  private static final int INDENT = 2;

  public AuditProve() {
    super(/* write= */ false);
  }

  @Override
  protected Command declareCommand() {
    return WitnessCosigner.addTo(Command.named("prove", "<position> [last]",
        "Export a proof of a log entry: who did what and why, without secret values.",
        "Write a position as 1.42 or 42. With [last], the proof covers the whole range, including every",
        "access record, so omissions are detectable. Check it offline with 'spike audit verify'." + "\n\nExamples:"
            + "\n  spike audit prove 42 -o entry.json" + "\n  spike audit prove 100 250 -o range.json")
        .with(Flag.value("FILE", "write the proof to this file (default: standard output)", "-o", OUTPUT)));
  }

  @Override
  protected Call prepareCall(ParsedArguments parsed, Console console) throws CommandException {
    List<String> positions = parsed.arguments(1, 2);
    EntryPosition from = EntryPosition.parse("position", positions.getFirst());
    EntryPosition to = EntryPosition.parse("last", positions.getLast());
    from.requireNotAfter(to);
    long sequence = from.sequence();
    long last = to.sequence();
    String file = parsed.value(OUTPUT, "");
    WitnessCosigner cosigner = WitnessCosigner.of(parsed, console);
    return client -> {
      from.requireInLog(client);
      if (!to.equals(from))
        to.requireInLog(client);
      if (positions.size() == 1) {
        AuditBundle bundle = cosigner.cosign(client, () -> client.prove(sequence), AuditBundle::checkpoint,
            AuditBundle::withCheckpoint);
        ProofFiles.write(file, JsonText.indented(Codecs.of(AuditBundle.class).encode(bundle), INDENT), console);
        requireDetails(bundle);
      } else {
        ProofFiles.write(file,
            Codecs.of(AuditSpan.class).encode(cosigner.cosign(client, () -> client.reports().span(sequence, last),
                AuditSpan::checkpoint, AuditSpan::withCheckpoint)),
            console);
      }
      return ExitCode.OK;
    };
  }

  private static void requireDetails(AuditBundle bundle) throws CommandException {
    try {
      if (BundleVerifier.lacksDetails(bundle))
        throw new CommandException(ExitCode.INCOMPLETE,
            "the proof is valid but has no actor or path, because the tenant or node is sealed or the "
                + "details were erased. For the cause, run 'spike audit query --entries --from " + bundle.sequence()
                + " --to "
                + bundle.sequence() + "'.");
    } catch (UnprovenException e) {
      throw new CommandException(ExitCode.VERIFICATION_FAILED, "Verification failed: " + e.getMessage() + ".");
    }
  }
}
