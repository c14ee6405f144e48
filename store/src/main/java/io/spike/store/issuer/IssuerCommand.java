package io.spike.store.issuer;

import io.spike.store.entry.EntryKind;
import io.spike.store.proposal.Command;
import io.spike.store.proposal.Decision;
import io.spike.store.proposal.LogView;
import io.spike.store.proposal.Refusal;

/** Commands that create, replace or delete a trusted JWT issuer. */
public sealed interface IssuerCommand extends Command {

  /**
   * Creates or replaces an issuer; its definition is the mutation's value.
   *
   * @param expectedSequence the {@link IssuerHead#lastSequence} that the proposer saw; a mismatch is rejected
   */
  record WriteIssuer(long expectedSequence) implements IssuerCommand {

    @Override
    public EntryKind kind() {
      return EntryKind.ISSUER_WRITTEN;
    }

    @Override
    public void writeTo(io.spike.store.proto.Command.Builder out) {
      out.getWriteIssuerBuilder().setExpected(expectedSequence);
    }

    @Override
    public Decision decide(LogView log) {
      long last = IssuerHead.decode(log.head()).lastSequence();
      return last == expectedSequence
          ? Decision.accept(new IssuerEvent.IssuerWritten())
          : Decision.refuse(new Refusal.VersionConflict(last));
    }
  }

  /** Deletes an issuer. If there is none, it is rejected as a conflict with version 0. */
  record DeleteIssuer() implements IssuerCommand {

    @Override
    public EntryKind kind() {
      return EntryKind.ISSUER_DELETED;
    }

    @Override
    public void writeTo(io.spike.store.proto.Command.Builder out) {
      out.setDeleteIssuer(io.spike.store.proto.DeleteIssuer.getDefaultInstance());
    }

    @Override
    public Decision decide(LogView log) {
      return IssuerHead.decode(log.head()).exists()
          ? Decision.accept(new IssuerEvent.IssuerDeleted())
          : Decision.refuse(new Refusal.VersionConflict(0));
    }
  }

  static IssuerCommand read(io.spike.store.proto.Command in) {
    return switch (in.getBodyCase()) {
      case WRITE_ISSUER -> new WriteIssuer(in.getWriteIssuer().getExpected());
      case DELETE_ISSUER -> new DeleteIssuer();
      default -> throw new IllegalArgumentException("command " + in.getBodyCase() + " is not an issuer command");
    };
  }
}
