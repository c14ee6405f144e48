package io.spike.store.log;

import io.spike.store.crypto.Crypto;
import io.spike.store.rocks.Change;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.List;

/**
 * Computes the state root: a running hash of all log entries and their effects, so that two replicas either agree
 * completely or differ at a known entry.
 */
final class StateRoot {

  private static final Comparator<Change> ORDER = (a, b) -> a.family() == b.family()
      ? Arrays.compareUnsigned(a.key(), b.key())
      : Integer.compare(a.family().code(), b.family().code());
  private static final int CHANGE_OVERHEAD_BYTES = 8;

  private StateRoot() {}

  /** R(n) = SHA-256(R(n-1) ‖ leaf hash ‖ SHA-256 of the changes sorted by family and key). */
  static byte[] next(byte[] root, byte[] leaf, List<Change> changes) {
    List<Change> sorted = new ArrayList<>(changes);
    sorted.sort(ORDER);
    int size = 0;
    for (Change change : sorted) {
      size += CHANGE_OVERHEAD_BYTES + change.key().length + change.hashedBytes().length;
    }
    ByteBuffer encodedChanges = ByteBuffer.allocate(size);
    for (Change change : sorted) {
      encodedChanges.put((byte) change.family().code()).put((byte) (change.value() == null ? 0 : 1));
      encodedChanges.putShort((short) change.key().length).put(change.key());
      encodedChanges.putInt(change.hashedBytes().length).put(change.hashedBytes());
    }
    return Crypto.sha256(root, leaf, Crypto.sha256(encodedChanges.array()));
  }
}
