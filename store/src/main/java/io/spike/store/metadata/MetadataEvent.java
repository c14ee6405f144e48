package io.spike.store.metadata;

import io.spike.store.entry.EntryKind;
import io.spike.store.entry.Event;
import io.spike.store.entry.MutableState;
import io.spike.store.entry.Header;

/** Events of metadata records: named, encrypted documents such as a secret's metadata or a token's expiry. */
public sealed interface MetadataEvent extends Event {

  /** A metadata record was written. Its encrypted text replaces the previous one. */
  record MetadataWritten() implements MetadataEvent {

    @Override
    public EntryKind kind() {
      return EntryKind.NOTE_WRITTEN;
    }

    @Override
    public byte[] encodeData() {
      return new byte[0];
    }
  }

  @Override
  default long lastSequence(byte[] head) {
    return MetadataHead.decode(head);
  }

  @Override
  default void evolve(Header header, MutableState state) {
    state.putHead(MetadataHead.encode(header.sequence()));
  }

  static MetadataEvent read(EntryKind kind) {
    if (kind != EntryKind.NOTE_WRITTEN) {
      throw new IllegalArgumentException("kind " + kind + " is not a metadata event");
    }
    return new MetadataWritten();
  }
}
