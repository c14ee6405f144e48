package io.spike.keeper;

import io.spike.api.ShardStorage;

/**
 * Whether a Keeper's shards would survive its restart.
 *
 * @param problem one line with the cause of a failure; otherwise empty
 */
public record StorageReport(ShardStorage state, String problem) {

  public static final StorageReport UNKNOWN = new StorageReport(ShardStorage.UNKNOWN, "");
  static final StorageReport MEMORY_ONLY = new StorageReport(ShardStorage.MEMORY_ONLY, "");
  static final StorageReport PENDING = new StorageReport(ShardStorage.PENDING, "");
  static final StorageReport SAVED = new StorageReport(ShardStorage.SAVED, "");

  /** The problem travels in a header and in node status reports. */
  private static final int MAX_PROBLEM_LENGTH = 400;

  public StorageReport {
    problem = problem.replaceAll("[\\p{Cc}\\p{Cf}]+", " ");
    problem = problem.substring(0, Math.min(problem.length(), MAX_PROBLEM_LENGTH));
  }

  /** Whether the last attempt to save the shards succeeded. */
  boolean isOnDisk() {
    return state == ShardStorage.SAVED || state == ShardStorage.KEY_CHANGED;
  }
}
