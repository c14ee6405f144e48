package io.spike.store.metadata;

import static io.spike.store.proposal.ProtoFields.require;

import io.spike.store.entry.EntryKind;
import io.spike.store.proposal.Command;
import io.spike.store.proposal.Decision;
import io.spike.store.proposal.LogView;
import io.spike.store.proposal.Refusal;
import java.util.List;
import java.util.OptionalLong;

/** Commands that write metadata records: named, encrypted documents such as a secret's metadata or a token's expiry. */
public sealed interface MetadataCommand extends Command {

  /**
   * Writes or replaces a metadata record; its text is the mutation's value.
   *
   * @param expectedSequence sequence of the entry with the text that the proposer saw, 0 for none; a mismatch is rejected
   */
  record WriteMetadata(long expectedSequence) implements MetadataCommand {

    @Override
    public EntryKind kind() {
      return EntryKind.NOTE_WRITTEN;
    }

    @Override
    public RequestFingerprint fingerprint() {
      return new RequestFingerprint(kind(), List.of(), OptionalLong.empty());
    }

    @Override
    public void writeTo(io.spike.store.proto.Command.Builder out) {
      out.getWriteNoteBuilder().setExpected(expectedSequence);
    }

    @Override
    public Decision decide(LogView log) {
      byte[] head = log.head();
      long last = head == null ? 0 : MetadataHead.decode(head);
      return last == expectedSequence
          ? Decision.accept(new MetadataEvent.MetadataWritten())
          : Decision.refuse(new Refusal.VersionConflict(last));
    }
  }

  static MetadataCommand read(io.spike.store.proto.Command in) {
    require(in.hasWriteNote());
    return new WriteMetadata(in.getWriteNote().getExpected());
  }
}
