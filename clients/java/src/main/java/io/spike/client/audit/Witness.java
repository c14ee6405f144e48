package io.spike.client.audit;

import java.nio.ByteBuffer;
import java.time.Instant;
import java.util.Arrays;
import java.util.stream.Collectors;

/**
 * An external party that cosigns a tree head only if it extends the previous ones (C2SP tlog-cosignature with Ed25519).
 * Its signature shows that everyone was given the same log. Immutable.
 */
public final class Witness {

  private static final int TIMESTAMP_BYTES = 8;
  private static final int SIGNATURE_BYTES = 64;

  private final VerifierKey key;

  private Witness(VerifierKey key) {
    this.key = key;
  }

  /**
   * Parses a witness key: {@code <name>+<hash, 8 hex digits>+<base64 of 0x04 and the raw key>}.
   *
   * @throws IllegalArgumentException if the key is malformed
   */
  public static Witness parse(String key) {
    return new Witness(VerifierKey.ofWitness(key));
  }

  public String name() {
    return key.name();
  }

  /** Returns the signature lines that carry this witness's name. */
  public String linesOf(String lines) {
    return lines.lines().filter(line -> line.startsWith("\u2014 " + name() + " ")).map(line -> line + "\n")
        .collect(Collectors.joining());
  }

  /**
   * Verifies that this witness signed a checkpoint.
   *
   * @return the signing time that the witness reported
   * @throws UnprovenException if there is no valid signature
   */
  public Instant signed(String checkpoint) throws UnprovenException {
    TreeHead.SignedText signed = TreeHead.extractSignatures(checkpoint, key);
    long latestTimestamp = -1;
    for (byte[] signature : signed.signatures()) {
      latestTimestamp = Math.max(latestTimestamp, verifiedTimestamp(signed.text(), signature));
    }
    if (latestTimestamp < 0) {
      throw new UnprovenException("the checkpoint is not signed by the witness " + name());
    }
    return Instant.ofEpochSecond(latestTimestamp);
  }

  private long verifiedTimestamp(String text, byte[] signature) throws UnprovenException {
    if (signature.length == TIMESTAMP_BYTES + SIGNATURE_BYTES) {
      long time = ByteBuffer.wrap(signature).getLong();
      if (time >= 0 && time <= Instant.MAX.getEpochSecond()
          && key.isValidSignature("cosignature/v1\ntime " + time + "\n" + text,
              Arrays.copyOfRange(signature, TIMESTAMP_BYTES, signature.length))) {
        return time;
      }
    }
    throw new UnprovenException("the checkpoint has an invalid signature from witness " + name());
  }
}
