package io.spike.api;

import java.util.List;

/**
 * What proves that the log of an older signed head is the beginning of the log of the newest. Immutable; arrays are not copied.
 *
 * @param checkpoint the newest signed head, a C2SP tlog-checkpoint
 * @param consistency hashes of RFC 9162, section 2.1.4, 32 bytes each; none where the newest head covers no more than the older
 */
@Json
public record ConsistencyProof(String checkpoint, List<byte[]> consistency) {

  /** Copies the list. */
  public ConsistencyProof {
    consistency = List.copyOf(consistency);
  }
}
