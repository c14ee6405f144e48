package io.spike.sync;

/** A SPIKE secret (the source) cannot be copied to its Kubernetes Secret. The message contains no secret value. */
final class SyncException extends RuntimeException {

  /** The reason in Events and metrics. */
  enum Reason {
    /** A Secret with this name exists, and the controller does not own it. */
    NAME_CONFLICT("NameConflict"),
    /** The source cannot be stored as a Secret. */
    INVALID_SOURCE("InvalidSource"),
    /** The store has no record of the copy's source, not even of its deletion, or the copy names no source. */
    SOURCE_MISSING("SourceMissing"),
    /** The copy has a later version than the store, as after a restore from a backup. */
    SOURCE_OLDER("SourceOlder"),
    /** The store was restored, and the controller of another copy of it may be running. */
    OTHER_INSTALLATION("OtherInstallation"),
    /** The store is a restore rehearsal. */
    REHEARSAL("Rehearsal"), SOURCE_UNAVAILABLE("SourceUnavailable"), KUBERNETES_ERROR("KubernetesError");

    final String label;

    Reason(String label) {
      this.label = label;
    }
  }

  private final Reason reason;

  SyncException(Reason reason, String message) {
    super(message, null, false, false);
    this.reason = reason;
  }

  Reason reason() {
    return reason;
  }
}
