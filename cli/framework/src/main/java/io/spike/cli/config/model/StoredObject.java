package io.spike.cli.config.model;

/**
 * An object as the cluster has it.
 *
 * @param version for check-and-set; 0 if the kind has none
 * @param keepReason why it must not be pruned; empty if it may be
 * @param exportWarning what an export of it lacks; may be empty
 */
public record StoredObject(Values values, long version, String keepReason, String exportWarning) {

  public static StoredObject prunable(Values values, long version) {
    return new StoredObject(values, version, "", "");
  }

  public static StoredObject kept(Values values, String reason) {
    return new StoredObject(values, 0, reason, "");
  }

  public StoredObject withValues(Values other) {
    return new StoredObject(other, version, keepReason, exportWarning);
  }
}
