package io.spike.client;

import io.spike.api.Position;

/**
 * Watches for changes to the secrets and policies that the caller may see. Events carry paths and versions, never
 * values. Thread-safe.
 */
public final class Changes {

  private final Attempts attempts;
  private final CallOptions options;

  Changes(Attempts attempts, CallOptions options) {
    this.attempts = attempts;
    this.options = options;
  }

  /**
   * Starts watching from now.
   *
   * @param path a secret, or a folder including everything below it; empty for all secrets and policies
   * @return the watch, which the caller must close
   */
  public Watch watch(String path) {
    return new Watch(attempts, options, path, null, StreamedCall.LONGEST_SILENCE);
  }

  /**
   * Starts watching with the changes after {@code from}.
   *
   * @param from the {@linkplain Watch#position() position} of an earlier watch or of any response
   */
  public Watch watch(String path, Position from) {
    return new Watch(attempts, options, path, from, StreamedCall.LONGEST_SILENCE);
  }
}
