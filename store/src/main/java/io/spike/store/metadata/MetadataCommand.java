package io.spike.store.metadata;

import static io.spike.store.proposal.ProtoFields.require;

import io.spike.store.cluster.Cluster;
import io.spike.store.cluster.FeatureLevel;
import io.spike.store.entry.Entry;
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
   * @param lifetime ignored below {@link FeatureLevel#RECORD_REMOVAL}, as older versions do
   */
  record WriteMetadata(long expectedSequence, EntryLifetime lifetime) implements MetadataCommand {

    public WriteMetadata(long expectedSequence) {
      this(expectedSequence, EntryLifetime.PERMANENT);
    }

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
      out.getWriteNoteBuilder().setExpected(expectedSequence).setNeededUntil(lifetime.neededUntil())
          .setNeededFor(lifetime.neededFor());
    }

    @Override
    public Decision decide(LogView log) {
      long last = lastSequence(log);
      if (last != expectedSequence) {
        return Decision.refuse(new Refusal.VersionConflict(last));
      }
      long deletionTime = lifetime.isTemporary() && Cluster.of(log).featureLevel() >= FeatureLevel.RECORD_REMOVAL
          ? lifetime.deletionTime(log.entry(last).map(Entry::header), log.logTime())
          : 0;
      return new Decision.Accepted(new MetadataEvent.MetadataWritten(), 0, 0, List.of(), deletionTime);
    }
  }

  /** Like {@link WriteMetadata}, for a permanent record that authorization reads. */
  record WritePermissionRecord(long expectedSequence) implements MetadataCommand {

    @Override
    public EntryKind kind() {
      return EntryKind.PERMISSION_NOTE_WRITTEN;
    }

    @Override
    public RequestFingerprint fingerprint() {
      return new RequestFingerprint(kind(), List.of(), OptionalLong.empty());
    }

    @Override
    public void writeTo(io.spike.store.proto.Command.Builder out) {
      out.getWritePermissionNoteBuilder().setExpected(expectedSequence);
    }

    @Override
    public Decision decide(LogView log) {
      long last = lastSequence(log);
      return last == expectedSequence
          ? new Decision.Accepted(new MetadataEvent.PermissionRecordWritten(), 0, 0, List.of(), 0)
          : Decision.refuse(new Refusal.VersionConflict(last));
    }
  }

  private static long lastSequence(LogView log) {
    byte[] head = log.head();
    return head == null ? 0 : MetadataHead.decode(head);
  }

  static boolean isTemporary(Command command) {
    return command instanceof WriteMetadata write && write.lifetime.isTemporary();
  }

  static MetadataCommand read(io.spike.store.proto.Command in) {
    if (in.hasWritePermissionNote()) {
      return new WritePermissionRecord(in.getWritePermissionNote().getExpected());
    }
    require(in.hasWriteNote());
    return new WriteMetadata(in.getWriteNote().getExpected(),
        new EntryLifetime(in.getWriteNote().getNeededUntil(), in.getWriteNote().getNeededFor()));
  }
}
