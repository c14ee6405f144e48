package io.spike.api;

/**
 * Proves that a holder can decrypt.
 *
 * @param proof the decrypted challenge, which names the holder
 */
@Json
public record ConfirmHolderRequest(String proof) {

  /** The start of every proof, and of no recovery shard. */
  public static final String PREFIX = "proof:";
}
