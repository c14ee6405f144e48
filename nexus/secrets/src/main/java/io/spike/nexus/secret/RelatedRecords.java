package io.spike.nexus.secret;

import io.spike.api.Renewal;
import io.spike.store.metadata.StoredLoginTest;
import io.spike.store.secret.Secret;
import java.util.Optional;

/** The other records of a secret's tenant that its rotation rule and renewal date depend on, read on demand. Paths are inside the tenant. */
public interface RelatedRecords {
  SecretState secret(String path);

  /** Whether an import wrote both this version and this metadata entry. */
  boolean isImported(Secret.Version version, long metadataSequence);

  /** Empty for an earlier moment. */
  Optional<StoredLoginTest> loginTest(String path);

  /** The renewal date of the leaf certificates in a version. */
  Optional<Renewal> certificates(Secret.Version version);
}
