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

  /** The same for a record that authorization reads. The log then refuses proposals that were authorized before it. */
  record PermissionRecordWritten() implements MetadataEvent {

    @Override
    public EntryKind kind() {
      return EntryKind.PERMISSION_NOTE_WRITTEN;
    }

    @Override
    public byte[] encodeData() {
      return new byte[0];
    }

    @Override
    public void evolve(Header header, MutableState state) {
      MetadataEvent.super.evolve(header, state);
      state.markPermissionsChanged(header.tenant());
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
    return switch (kind) {
      case NOTE_WRITTEN -> new MetadataWritten();
      case PERMISSION_NOTE_WRITTEN -> new PermissionRecordWritten();
      default -> throw new IllegalArgumentException("kind " + kind + " is not a metadata event");
    };
  }
}
