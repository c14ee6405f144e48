package io.spike.cli.audit;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.spike.api.ConsistencyProof;
import io.spike.cli.ClusterVerb;
import io.spike.cli.CommandException;
import io.spike.cli.Console;
import io.spike.cli.ExitCode;
import io.spike.cli.line.Command;
import io.spike.cli.line.Parsed;
import io.spike.client.audit.TreeHead;
import io.spike.client.audit.UnprovenException;
import io.spike.client.audit.VerifierKey;

/** {@code spike audit consistency}: trusts the log key and the file, and nothing that the cluster says. */
public final class AuditConsistency extends ClusterVerb {

  /** Reads. */
  public AuditConsistency() {
    super(false);
  }

  @Override
  protected Command declare() {
    return Cosigning.addTo(Evidence.withLogKey(Command.named("consistency", "<checkpoint>",
        "Verifies that the log only grew since an older signed head, and prints the newest.",
        "The file is what 'spike audit checkpoint' or this command printed. Ends with 8 when the log was cut back or"
            + " forked.")));
  }

  @Override
  protected Call prepare(Parsed parsed, Console console) throws CommandException {
    String file = parsed.arguments(1, 1).getFirst();
    VerifierKey key = Evidence.logKey(parsed, "consistency");
    String text = new String(Evidence.read(file), UTF_8);
    if (!TreeHead.isWritten(text))
      throw CommandException.usage("the file '" + file + "' holds no checkpoint.");
    TreeHead older = head(text, key, "the file '" + file + "'");
    Cosigning witness = Cosigning.of(parsed, console);
    return client -> {
      ConsistencyProof proof = witness.signed(client, () -> client.consistency(older.size()),
          ConsistencyProof::checkpoint, (answer, signed) -> new ConsistencyProof(signed, answer.consistency()));
      TreeHead newest = head(proof.checkpoint(), key, "the cluster's answer");
      try {
        newest.checkExtends(older, proof.consistency());
      } catch (UnprovenException e) {
        throw new CommandException(ExitCode.VERIFICATION_FAILED, "Not consistent: " + e.getMessage() + ".");
      }
      console.out().print(proof.checkpoint());
      console.err().println("Consistent: the log of " + newest.size() + " entries begins with the " + older.size()
          + " of the older head.");
      return ExitCode.OK;
    };
  }

  private static TreeHead head(String checkpoint, VerifierKey key, String source) throws CommandException {
    try {
      return TreeHead.of(checkpoint, key);
    } catch (UnprovenException e) {
      throw new CommandException(ExitCode.VERIFICATION_FAILED, "Not proven: in " + source + " " + e.getMessage() + ".");
    }
  }
}
