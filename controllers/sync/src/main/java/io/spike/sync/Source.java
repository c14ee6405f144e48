package io.spike.sync;

import io.spike.api.SecretInfo;
import io.spike.api.SecretType;

/**
 * A SPIKE secret that may be copied to Kubernetes, without its values.
 *
 * @param newestVersion the highest version, even if it is deleted
 * @param store the store's cluster ID; empty if its version does not report one
 */
record Source(SecretInfo secret, long newestVersion, String store) {

  /** False if the secret has no current version or has another type. */
  boolean isLive() {
    return secret.version() > 0 && secret.attributes().type() == SecretType.KUBERNETES;
  }

  /** Whether the store falls back to an older version because the newest is deleted, as below feature level 8. */
  boolean isRetired() {
    return secret.version() > 0 && secret.version() < newestVersion;
  }

  Revision revision() {
    return Revision.of(secret);
  }
}
