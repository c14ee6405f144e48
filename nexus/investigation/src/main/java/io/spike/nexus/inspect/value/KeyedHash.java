package io.spike.nexus.inspect.value;

import io.spike.store.crypto.Crypto;
import java.nio.ByteBuffer;

/** SipHash-2-4, which is several times as fast as SHA-256 on single words. The key is never stored. Thread-safe. */
public final class KeyedHash {

  private final long k0;
  private final long k1;

  KeyedHash(long k0, long k1) {
    this.k0 = k0;
    this.k1 = k1;
  }

  public static KeyedHash withRandomKey() {
    ByteBuffer key = ByteBuffer.wrap(Crypto.random(2 * Long.BYTES));
    return new KeyedHash(key.getLong(), key.getLong());
  }

  long of(byte[] bytes, int from, int to) {
    long v0 = k0 ^ 0x736f6d6570736575L;
    long v1 = k1 ^ 0x646f72616e646f6dL;
    long v2 = k0 ^ 0x6c7967656e657261L;
    long v3 = k1 ^ 0x7465646279746573L;
    int lastBlock = (to - from) / Long.BYTES;
    for (int block = 0; block <= lastBlock + 1; block++) {
      boolean isFinalization = block > lastBlock;
      int start = from + block * Long.BYTES;
      long m = block < lastBlock
          ? Slice.longAt(bytes, start)
          : isFinalization ? 0 : ((long) (to - from) << 56) | tail(bytes, start, to);
      v3 ^= m;
      v2 ^= isFinalization ? 0xff : 0;
      for (int round = isFinalization ? 4 : 2; round > 0; round--) {
        v0 += v1;
        v2 += v3;
        v1 = Long.rotateLeft(v1, 13) ^ v0;
        v3 = Long.rotateLeft(v3, 16) ^ v2;
        v0 = Long.rotateLeft(v0, 32) + v3;
        v2 += v1;
        v1 = Long.rotateLeft(v1, 17) ^ v2;
        v3 = Long.rotateLeft(v3, 21) ^ v0;
        v2 = Long.rotateLeft(v2, 32);
      }
      v0 ^= m;
    }
    return v0 ^ v1 ^ v2 ^ v3;
  }

  /** Fewer than eight bytes, little-endian. */
  private static long tail(byte[] bytes, int from, int to) {
    if (from + Long.BYTES <= bytes.length) {
      return Slice.longAt(bytes, from) & ((1L << (Byte.SIZE * (to - from))) - 1);
    }
    long tail = 0;
    for (int i = from; i < to; i++) {
      tail |= (bytes[i] & 0xffL) << (Byte.SIZE * (i - from));
    }
    return tail;
  }
}
