package io.spike.nexus.secret;

import io.spike.store.MetadataLimits;
import io.spike.store.crypto.Crypto;
import io.spike.store.metadata.MetadataFields;
import io.spike.store.metadata.RecordKind;
import io.spike.store.proposal.Mutation;
import java.util.List;
import java.util.Optional;

/**
 * The mutations of one request, which commit together and only if the metadata is unchanged.
 *
 * @param mutations empty if the request changes nothing
 * @param dependsOnVersions whether the versions must be unchanged too. Without this, concurrent writes to one secret do not conflict
 * @param derivedValue plaintext that was created for the mutations, and is wiped on close
 */
@SuppressWarnings("ArrayRecordComponent") // never compared
record WritePlan(List<Mutation> mutations, boolean dependsOnVersions, byte[] derivedValue) implements AutoCloseable {

  static final WritePlan NO_CHANGE = new WritePlan(List.of(), false);

  WritePlan(List<Mutation> mutations, boolean dependsOnVersions) {
    this(mutations, dependsOnVersions, new byte[0]);
  }

  /** The secret's metadata, if the plan writes it. */
  Optional<MetadataFields> nextMetadata() {
    Mutation last = mutations.getLast();
    return MetadataLimits.isMetadata(last)
        ? Optional.of(RecordKind.SECRET_METADATA.decode(last.content()))
        : Optional.empty();
  }

  @Override
  public void close() {
    Crypto.wipe(derivedValue);
  }
}
