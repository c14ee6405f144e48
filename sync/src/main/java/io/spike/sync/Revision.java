package io.spike.sync;

import io.spike.api.SecretInfo;

/**
 * Identifies one state of a SPIKE secret that is synced to Kubernetes.
 *
 * @param id the secret's revision and time of last update; after a restore, the revision alone can repeat
 */
record Revision(String path, String id) {

  static Revision of(SecretInfo secret) {
    return new Revision(secret.path(), secret.revision() + "@" + secret.lastUpdated());
  }
}
