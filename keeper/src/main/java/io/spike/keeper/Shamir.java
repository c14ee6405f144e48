package io.spike.keeper;

import io.spike.store.crypto.Crypto;
import io.spike.store.crypto.SecretBytes;
import java.math.BigInteger;
import java.nio.ByteBuffer;
import java.security.SecureRandom;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collection;
import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Consumer;

/**
 * Shamir's secret sharing over the scalar field of P-256, in Go SPIKE's share format: a share is f(index) as 32
 * big-endian bytes, indexes start at 1, and the root key is f(0).
 *
 * <p>There are two differences from Go SPIKE. It derives the coefficients from the root key with SHA-256, while ours
 * are random or come from HKDF, so fewer than k shards reveal nothing about the key even to someone who knows its hash. And our
 * arithmetic on secrets is constant-time ({@link P256Scalars}). Both kinds of shares are combined in the same way, but
 * cannot be mixed. Pure functions.
 */
public final class Shamir {

  private Shamir() {}

  /** A random root key: 32 bytes below the order of P-256. */
  public static SecretBytes newKey(SecureRandom random) {
    byte[] key = new byte[P256Scalars.BYTES];
    drawScalar(random::nextBytes, key, 0);
    return SecretBytes.copyAndWipe(key);
  }

  /**
   * A new share set for {@code key}, checked once by combining its first shards. Throws {@link
   * IllegalArgumentException} if {@link #checkKey} rejects the key or {@link ShareSet} rejects the numbers.
   */
  public static ShareSet newShareSet(SecretBytes key, int threshold, int shares, SecureRandom random) {
    return newShareSet(key, threshold, shares, random::nextBytes);
  }

  /** Like {@link #newShareSet}, but the same for the same arguments. Sets with different contexts are independent. */
  public static ShareSet deriveShareSet(SecretBytes key, int threshold, int shares, byte[] salt, byte[] context) {
    AtomicInteger counter = new AtomicInteger();
    return newShareSet(key, threshold, shares, candidate -> {
      byte[] info = ByteBuffer.allocate(context.length + 4).put(context).putInt(counter.getAndIncrement()).array();
      try (SecretBytes derived = Crypto.derive(key, salt, info, candidate.length)) {
        derived.use(ByteBuffer.wrap(candidate)::put);
      }
    });
  }

  private static ShareSet newShareSet(SecretBytes key, int threshold, int shares, Consumer<byte[]> source) {
    checkKey(key);
    byte[] coefficients = new byte[Math.max(0, threshold - 1) * P256Scalars.BYTES];
    for (int at = 0; at < coefficients.length; at += P256Scalars.BYTES) {
      drawScalar(source, coefficients, at);
    }
    var shareSet = new ShareSet(threshold, shares, SecretBytes.copyAndWipe(coefficients));
    var shards = shareSet.shards(key);
    try (var recombined = combine(shards.subList(0, threshold))) {
      if (!key.use(recombined::matches)) {
        throw new IllegalStateException("the new shards do not reconstruct their key");
      }
    } finally {
      shards.forEach(Shard::close);
    }
    return shareSet;
  }

  /**
   * Reconstructs the key from all of {@code shards}, which must be at least the threshold, from one share set and
   * correctly indexed. Too few shards or a foreign one yield a wrong key, so the caller must verify it. Throws {@link
   * IllegalArgumentException} for an empty collection, a duplicate index, or a value that is not below the order.
   */
  public static SecretBytes combine(Collection<Shard> shards) {
    if (shards.isEmpty()) {
      throw new IllegalArgumentException("there are no shards to combine");
    }
    var indexes = new ArrayList<Integer>();
    for (var shard : shards) {
      if (indexes.contains(shard.index())) {
        throw new IllegalArgumentException("shard " + shard.index() + " is given twice");
      }
      indexes.add(shard.index());
    }
    long[] key = new long[P256Scalars.BYTES / Long.BYTES];
    for (var shard : shards) {
      long[] term = lagrangeTerm(shard, indexes);
      long[] sum = P256Scalars.add(key, term);
      Arrays.fill(key, 0);
      Arrays.fill(term, 0);
      key = sum;
    }
    byte[] bytes = new byte[P256Scalars.BYTES];
    P256Scalars.encode(key, bytes, 0);
    Arrays.fill(key, 0);
    return SecretBytes.copyAndWipe(bytes);
  }

  /** Throws {@link IllegalArgumentException} unless {@code key} has 32 bytes, big-endian below the order of P-256. */
  public static void checkKey(SecretBytes key) {
    if (key.length() != P256Scalars.BYTES) {
      throw new IllegalArgumentException("a root key must be " + P256Scalars.BYTES + " bytes, not " + key.length());
    }
    boolean belowOrder = key.use(Shamir::isBelowOrder);
    if (!belowOrder) {
      throw new IllegalArgumentException("the root key must be less than the P-256 group order");
    }
  }

  /** Whether {@code value} is a valid key or shard: 32 bytes, below the order. */
  static boolean isScalar(SecretBytes value) {
    return value.length() == P256Scalars.BYTES && value.use(Shamir::isBelowOrder);
  }

  /** The shard's value times its Lagrange coefficient at 0, which depends only on the indexes and is public. */
  private static long[] lagrangeTerm(Shard shard, List<Integer> indexes) {
    var numerator = BigInteger.ONE;
    var denominator = BigInteger.ONE;
    for (int other : indexes) {
      if (other != shard.index()) {
        numerator = numerator.multiply(BigInteger.valueOf(other)).mod(P256Scalars.ORDER);
        denominator = denominator.multiply(BigInteger.valueOf((long) other - shard.index())).mod(P256Scalars.ORDER);
      }
    }
    long[] weight = P256Scalars
        .fromPublic(numerator.multiply(denominator.modInverse(P256Scalars.ORDER)).mod(P256Scalars.ORDER));
    return shard.value().use(bytes -> {
      long[] value = P256Scalars.decode(bytes, 0);
      if (!P256Scalars.isBelowOrder(value)) {
        Arrays.fill(value, 0);
        throw new IllegalArgumentException("shard " + shard.index() + " must be less than the P-256 group order");
      }
      long[] product = P256Scalars.multiply(value, weight);
      Arrays.fill(value, 0);
      return product;
    });
  }

  /** Draws uniformly below the order by rejection sampling; one candidate in 2^32 is rejected. */
  private static void drawScalar(Consumer<byte[]> source, byte[] target, int offset) {
    byte[] candidate = new byte[P256Scalars.BYTES];
    do {
      source.accept(candidate);
    } while (!isBelowOrder(candidate));
    System.arraycopy(candidate, 0, target, offset, candidate.length);
    Arrays.fill(candidate, (byte) 0);
  }

  private static boolean isBelowOrder(byte[] bytes) {
    long[] limbs = P256Scalars.decode(bytes, 0);
    boolean belowOrder = P256Scalars.isBelowOrder(limbs);
    Arrays.fill(limbs, 0);
    return belowOrder;
  }
}
