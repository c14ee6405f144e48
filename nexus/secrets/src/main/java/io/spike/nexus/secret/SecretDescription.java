package io.spike.nexus.secret;

import java.time.Instant;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * A secret with the details of its newest versions. The caller closes it.
 *
 * @param maxVersions how many versions the next write keeps
 * @param lastRead when its values were last read; null if never, or if this node does not know yet
 * @param versions newest first
 */
public record SecretDescription(SecretState secret, int maxVersions, @Nullable Instant lastRead, List<Version> versions)
    implements
      AutoCloseable {

  /**
   * One version.
   *
   * @param writtenBy a SPIFFE ID; empty if the log no longer has it
   * @param restorable whether it is deleted or expired and its value is still stored
   * @param value only for its key names; null if it is destroyed or expired, or the caller may not see those
   */
  public record Version(SecretState.Version state, String writtenBy, boolean restorable, @Nullable SecretValue value) {}

  @Override
  public void close() {
    for (Version version : versions) {
      if (version.value != null) {
        version.value.close();
      }
    }
  }
}
