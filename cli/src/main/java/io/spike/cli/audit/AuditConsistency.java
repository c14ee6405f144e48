package io.spike.cli.audit;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.spike.api.ConsistencyProof;
import io.spike.cli.command.ClusterVerb;
import io.spike.cli.command.Console;
import io.spike.cli.line.Command;
import io.spike.cli.line.CommandException;
import io.spike.cli.line.ExitCode;
import io.spike.cli.line.Flag;
import io.spike.cli.line.ParsedArguments;
import io.spike.client.audit.TreeHead;
import io.spike.client.audit.UnprovenException;
import io.spike.client.audit.VerifierKey;

/**
 * The {@code spike audit consistency} command: verifies that the log has only grown since a saved checkpoint (the log's
 * signed size and Merkle root). It trusts only the log's public key and the saved file, not the cluster.
 */
public final class AuditConsistency extends ClusterVerb {

  private static final String AFTER_RESTORE = "--after-restore";

  public AuditConsistency() {
    super(/* write= */ false);
  }

  @Override
  protected Command declareCommand() {
    return WitnessCosigner.addTo(ProofFiles.withLogKey(Command.named("consistency", "<checkpoint>",
        "Verify that the log is append-only since an earlier checkpoint.",
        "Reads a checkpoint saved from 'spike audit checkpoint' or from this command, and prints the "
            + "latest one.\n" + "Exits with 8 if the log was truncated or forked." + "\n\nExample:"
            + "\n  spike audit consistency old.checkpoint --log-key @log.key > new.checkpoint")
        .with(Flag.toggle("accept a cluster that was restored since the checkpoint, if it has kept those entries",
            AFTER_RESTORE))));
  }

  @Override
  protected Call prepareCall(ParsedArguments parsed, Console console) throws CommandException {
    String file = parsed.arguments(1, 1).getFirst();
    VerifierKey key = ProofFiles.logKey(parsed, "consistency");
    String text = new String(ProofFiles.read(file), UTF_8);
    if (!TreeHead.isWritten(text))
      throw CommandException
          .usage("the file '" + file + "' is not a checkpoint; save one with 'spike audit checkpoint'.");
    TreeHead earlierHead = verifyCheckpoint(text, key, "the file '" + file + "'");
    WitnessCosigner cosigner = WitnessCosigner.of(parsed, console);
    return client -> {
      ConsistencyProof proof = cosigner.cosign(client, () -> client.consistency(earlierHead.size()),
          ConsistencyProof::checkpoint, (response, signed) -> new ConsistencyProof(signed, response.consistency()));
      String logName = parsed.has(AFTER_RESTORE) ? proof.checkpoint().lines().findFirst().orElse("") : key.name();
      TreeHead latestHead = verifyCheckpoint(proof.checkpoint(), key.withName(logName), "the cluster's response");
      try {
        latestHead.checkExtends(earlierHead, proof.consistency());
      } catch (UnprovenException e) {
        throw new CommandException(ExitCode.VERIFICATION_FAILED, "Consistency check failed: " + e.getMessage() + ".");
      }
      console.out().print(proof.checkpoint());
      console.err()
          .println("Consistent: the log of " + latestHead.size() + " entries extends the earlier checkpoint of "
              + earlierHead.size() + " entries.");
      return ExitCode.OK;
    };
  }

  private static TreeHead verifyCheckpoint(String checkpoint, VerifierKey key, String source) throws CommandException {
    try {
      return TreeHead.of(checkpoint, key);
    } catch (UnprovenException e) {
      throw new CommandException(ExitCode.VERIFICATION_FAILED,
          "Verification failed: in " + source + ", " + e.getMessage() + ".");
    }
  }
}
