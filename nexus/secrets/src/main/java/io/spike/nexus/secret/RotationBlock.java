package io.spike.nexus.secret;

import io.spike.store.log.Origin;
import io.spike.store.metadata.StoredRotation;

/** Why a restored cluster must not contact a rule's target, whose credential the original cluster may still own. */
enum RotationBlock {
  NONE(""),
  /** Lasts until someone requests a rotation or resumes the rule. */
  RESTORE("waiting since a restore; once the original cluster has stopped, run 'spike secret rotate' or "
      + "'spike secret rotation resume'"),
  /** Never ends. */
  REHEARSAL("this cluster is a rehearsal, which never contacts a rotation target");

  final String message;

  RotationBlock(String message) {
    this.message = message;
  }

  static RotationBlock of(StoredRotation stored, SecretState secret) {
    Origin origin = secret.origin();
    if (stored.rule().target().isEmpty() || secret.time() < origin.restoreTime()) {
      return NONE;
    }
    if (origin.isRehearsal()) {
      return REHEARSAL;
    }
    // The sequence holds even if the original's clock was ahead. The time keeps other edits from resuming the rule.
    return secret.metadataSequence() < origin.restoreSequence() || stored.activatedAt() < origin.restoreTime()
        ? RESTORE
        : NONE;
  }
}
