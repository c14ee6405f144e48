package io.spike.store.history;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.spike.store.crypto.Crypto;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.Set;
import java.util.stream.IntStream;

/**
 * A Bloom filter over the callers, paths and request IDs in a block. A term sets the bits given by the eight u32 of its
 * SHA-256, modulo the filter's size; the lowest bit of a byte is its first.
 */
public final class BlockFilter {

  private static final int BYTES_PER_TERM = 2;

  private BlockFilter() {}

  public static byte[] of(Set<String> terms) {
    byte[] filter = new byte[Math.max(8, terms.size() * BYTES_PER_TERM)];
    terms.forEach(term -> bits(term, filter).forEach(bit -> filter[bit / 8] |= (byte) (1 << (bit % 8))));
    return filter;
  }

  static boolean mayContainAll(byte[] filter, List<String> terms) {
    return terms.stream().flatMapToInt(term -> bits(term, filter))
        .allMatch(bit -> (filter[bit / 8] & (1 << (bit % 8))) != 0);
  }

  private static IntStream bits(String term, byte[] filter) {
    ByteBuffer hash = ByteBuffer.wrap(Crypto.sha256(term.getBytes(UTF_8)));
    return IntStream.range(0, 8).map(i -> Integer.remainderUnsigned(hash.getInt(4 * i), filter.length * 8));
  }
}
