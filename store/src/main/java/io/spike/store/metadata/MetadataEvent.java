package io.spike.store.metadata;

import io.spike.store.entry.EntryKind;
import io.spike.store.entry.Event;
import io.spike.store.entry.Fold;
import io.spike.store.entry.Header;

/** What happens to a note. */
public sealed interface MetadataEvent extends Event {

  /** A note says this from here on: its text is encrypted, and takes the place of the one before. */
  record NoteWritten() implements MetadataEvent {

    @Override
    public EntryKind kind() {
      return EntryKind.NOTE_WRITTEN;
    }

    @Override
    public byte[] facts() {
      return new byte[0];
    }
  }

  @Override
  default long last(byte[] head) {
    return MetadataHead.decode(head);
  }

  @Override
  default void evolve(Header header, Fold fold) {
    fold.put(MetadataHead.encode(header.sequence()));
  }

  /** Reads what {@link #facts} gave, of a kind about a note. */
  static MetadataEvent read(EntryKind kind) {
    if (kind != EntryKind.NOTE_WRITTEN) {
      throw new IllegalArgumentException("kind " + kind + " is not about a note");
    }
    return new NoteWritten();
  }
}
