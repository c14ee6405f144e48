package io.spike.store.metadata;

import io.spike.store.proposal.Mutation;
import java.util.Optional;

/**
 * A metadata record as it was read. The log refuses its mutations if the record has changed since.
 *
 * @param sequence the entry that holds it; 0 if there is none
 * @param value empty if there is no such record
 */
public record StoredRecord<T>(RecordKind<T> kind, String key, long sequence, Optional<T> value) {

  /** @param reason what the entry records about the change; empty for nothing */
  public Mutation replace(T next, String reason) {
    return replace(next, reason, EntryLifetime.PERMANENT);
  }

  public Mutation replace(T next, String reason, EntryLifetime lifetime) {
    if (lifetime.isTemporary() && !kind.retention().allowsTemporaryEntries()) {
      throw new IllegalArgumentException("the entries of this kind are permanent: " + kind);
    }
    MetadataCommand command = kind.changesPermissions()
        ? new MetadataCommand.WritePermissionRecord(sequence)
        : new MetadataCommand.WriteMetadata(sequence, lifetime);
    return Mutation.withReason(reason, kind.name(key), command, kind.encode(next));
  }
}
