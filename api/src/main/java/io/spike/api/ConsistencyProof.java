package io.spike.api;

import java.util.List;

/**
 * A proof that the log of an older signed tree head is a prefix of the latest log. Immutable; arrays are not copied.
 *
 * @param checkpoint the latest signed head, a C2SP tlog-checkpoint
 * @param consistency hashes as in RFC 9162, section 2.1.4, 32 bytes each; empty if the latest head covers no more than
 *     the older one
 */
@Json
public record ConsistencyProof(String checkpoint, List<byte[]> consistency) {

  public ConsistencyProof {
    consistency = List.copyOf(consistency);
  }
}
