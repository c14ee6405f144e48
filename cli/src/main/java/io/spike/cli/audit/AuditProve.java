package io.spike.cli.audit;

import io.spike.api.AuditBundle;
import io.spike.api.AuditSpan;
import io.spike.api.wire.AuditCodecs;
import io.spike.api.wire.JsonText;
import io.spike.cli.ClusterVerb;
import io.spike.cli.CommandException;
import io.spike.cli.Console;
import io.spike.cli.EntryPosition;
import io.spike.cli.ExitCode;
import io.spike.cli.line.Command;
import io.spike.cli.line.Flag;
import io.spike.cli.line.Parsed;
import io.spike.client.audit.BundleVerifier;
import io.spike.client.audit.UnprovenException;
import java.util.List;

/** {@code spike audit prove}. */
public final class AuditProve extends ClusterVerb {

  private static final String OUTPUT = "--output";
  private static final int INDENT = 2;

  /** Reads. */
  public AuditProve() {
    super(false);
  }

  @Override
  protected Command declare() {
    return Cosigning.addTo(Command.named("prove", "<position> [last]",
        "Gets what proves one entry of the log: who, what and why, never the value.",
        "A position is written as 1.42, or as 42. With a last one, all entries from one to the other are proven,",
        "with every answer on record there, so that nothing can be left out. 'spike audit verify' checks the result offline.")
        .with(Flag.value("FILE", "write it there instead of to standard output", "-o", OUTPUT)));
  }

  @Override
  protected Call prepare(Parsed parsed, Console console) throws CommandException {
    List<String> sequences = parsed.arguments(1, 2);
    EntryPosition from = EntryPosition.parse("position", sequences.getFirst());
    EntryPosition to = EntryPosition.parse("last", sequences.getLast());
    from.requireNotAfter(to);
    long sequence = from.sequence();
    long last = to.sequence();
    String file = parsed.value(OUTPUT, "");
    Cosigning witness = Cosigning.of(parsed, console);
    return client -> {
      from.requireInLog(client);
      if (!to.equals(from))
        to.requireInLog(client);
      if (sequences.size() == 1) {
        AuditBundle bundle = witness.signed(client, () -> client.prove(sequence), AuditBundle::checkpoint,
            AuditBundle::withCheckpoint);
        Evidence.write(file, JsonText.indented(AuditCodecs.BUNDLE.encode(bundle), INDENT), console);
        requireDetails(bundle);
      } else {
        Evidence.write(file, AuditCodecs.SPAN.encode(witness.signed(client, () -> client.reports().span(sequence, last),
            AuditSpan::checkpoint, AuditSpan::withCheckpoint)), console);
      }
      return ExitCode.OK;
    };
  }

  private static void requireDetails(AuditBundle bundle) throws CommandException {
    try {
      if (BundleVerifier.lacksDetails(bundle))
        throw new CommandException(ExitCode.INCOMPLETE, "the proof is valid but shows no actor or path: the tenant or"
            + " the node is sealed, or they were erased. 'spike operator log --from " + bundle.sequence() + " --to "
            + bundle.sequence() + "' says which.");
    } catch (UnprovenException e) {
      throw new CommandException(ExitCode.VERIFICATION_FAILED, "Not proven: " + e.getMessage() + ".");
    }
  }
}
