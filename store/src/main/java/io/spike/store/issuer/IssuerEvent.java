package io.spike.store.issuer;

import io.spike.store.entry.EntryKind;
import io.spike.store.entry.Event;
import io.spike.store.entry.Fold;
import io.spike.store.entry.Header;

/** Events of trusted JWT issuers. Each can invalidate tokens, so it counts as a change of its tenant's permissions. */
public sealed interface IssuerEvent extends Event {

  /** An issuer was created or replaced. Its definition is encrypted. */
  record IssuerWritten() implements IssuerEvent {

    @Override
    public EntryKind kind() {
      return EntryKind.ISSUER_WRITTEN;
    }
  }

  /** An issuer was deleted. */
  record IssuerDeleted() implements IssuerEvent {

    @Override
    public EntryKind kind() {
      return EntryKind.ISSUER_DELETED;
    }
  }

  @Override
  default byte[] facts() {
    return new byte[0];
  }

  @Override
  default long last(byte[] head) {
    return IssuerHead.decode(head).last();
  }

  @Override
  default void evolve(Header header, Fold fold) {
    fold.put(new IssuerHead(header.sequence(), this instanceof IssuerWritten).encode());
    fold.changePermissions(header.tenant());
  }

  static IssuerEvent read(EntryKind kind) {
    return switch (kind) {
      case ISSUER_WRITTEN -> new IssuerWritten();
      case ISSUER_DELETED -> new IssuerDeleted();
      default -> throw new IllegalArgumentException("kind " + kind + " is not an issuer event");
    };
  }
}
