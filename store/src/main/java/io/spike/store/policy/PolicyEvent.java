package io.spike.store.policy;

import org.jspecify.annotations.Nullable;
import java.util.function.LongUnaryOperator;
import io.spike.store.entry.Usage;
import io.spike.store.entry.EntryKind;
import io.spike.store.entry.Event;
import io.spike.store.entry.MutableState;
import io.spike.store.entry.Header;
import java.nio.ByteBuffer;

/** Policy events. Each changes the permissions in its tenant. */
public sealed interface PolicyEvent extends Event {

  /** A policy was created or its text was replaced. The version is in the header; the text is encrypted. */
  record PolicyWritten() implements PolicyEvent {

    @Override
    public EntryKind kind() {
      return EntryKind.POLICY_WRITTEN;
    }

    @Override
    public byte[] encodeData() {
      return new byte[0];
    }
  }

  /** A policy was deleted; {@code version} was its active version. */
  record PolicyDeleted(long version) implements PolicyEvent {

    @Override
    public EntryKind kind() {
      return EntryKind.POLICY_DELETED;
    }

    @Override
    public byte[] encodeData() {
      return ByteBuffer.allocate(8).putLong(version).array();
    }
  }

  @Override
  default long lastSequence(byte[] head) {
    return Policy.decode(head).lastSequence();
  }

  @Override
  default Usage usageChange(int addedBytes, byte @Nullable [] head, LongUnaryOperator valueBytes) {
    boolean before = head != null && Policy.decode(head).isActive();
    boolean after = this instanceof PolicyWritten;
    return new Usage(0, 0, 0, (after ? 1 : 0) - (before ? 1 : 0));
  }

  @Override
  default void evolve(Header header, MutableState state) {
    byte[] head = state.head();
    state.putHead((Policy.evolve(head == null ? null : Policy.decode(head), header, this)).encode());
    state.markPermissionsChanged(header.tenant());
  }

  static PolicyEvent read(EntryKind kind, ByteBuffer in) {
    return switch (kind) {
      case POLICY_WRITTEN -> new PolicyWritten();
      case POLICY_DELETED -> new PolicyDeleted(in.getLong());
      default -> throw new IllegalArgumentException("kind " + kind + " is not a policy event");
    };
  }
}
