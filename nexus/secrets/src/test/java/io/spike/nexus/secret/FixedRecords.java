package io.spike.nexus.secret;

import io.spike.api.Renewal;
import io.spike.store.log.Origin;
import io.spike.store.metadata.MetadataFields;
import io.spike.store.metadata.StoredLoginTest;
import io.spike.store.secret.Secret;
import java.util.Optional;

/** A tenant without other secrets. */
record FixedRecords(Optional<StoredLoginTest> test) implements RelatedRecords {
  static final FixedRecords NONE = new FixedRecords(Optional.empty());

  @Override
  public boolean isImported(Secret.Version version, long metadataSequence) {
    return false;
  }

  @Override
  public SecretState secret(String path) {
    return new SecretState(null, 0, MetadataFields.NONE, 0, MetadataFields.NONE, 0, Origin.BOOTSTRAP, this, false);
  }

  @Override
  public Optional<StoredLoginTest> loginTest(String path) {
    return test;
  }

  @Override
  public Optional<Renewal> certificates(Secret.Version version) {
    return Optional.empty();
  }
}
