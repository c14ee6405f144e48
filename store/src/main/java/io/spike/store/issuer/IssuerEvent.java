package io.spike.store.issuer;

import io.spike.store.entry.EntryKind;
import io.spike.store.entry.Event;
import io.spike.store.entry.MutableState;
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
  default byte[] encodeData() {
    return new byte[0];
  }

  @Override
  default long lastSequence(byte[] head) {
    return IssuerHead.decode(head).lastSequence();
  }

  @Override
  default void evolve(Header header, MutableState state) {
    state.putHead(new IssuerHead(header.sequence(), this instanceof IssuerWritten).encode());
    state.markPermissionsChanged(header.tenant());
  }

  static IssuerEvent read(EntryKind kind) {
    return switch (kind) {
      case ISSUER_WRITTEN -> new IssuerWritten();
      case ISSUER_DELETED -> new IssuerDeleted();
      default -> throw new IllegalArgumentException("kind " + kind + " is not an issuer event");
    };
  }
}
