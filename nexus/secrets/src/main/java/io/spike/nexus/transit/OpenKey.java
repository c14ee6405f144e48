package io.spike.nexus.transit;

import static io.spike.nexus.transit.TransitRules.require;

import io.spike.api.Limits;
import io.spike.nexus.call.AuditDetails;
import io.spike.nexus.call.Failure;
import io.spike.store.crypto.DecryptionException;
import io.spike.store.transit.TransitKey;
import java.util.Base64;
import java.util.Optional;

/**
 * A transit key as one request uses it. A ciphertext is {@code vault:vVERSION:BASE64}. Methods throw a bad-request
 * {@link Failure} for an invalid item, whose message begins with Vault's. Not thread-safe.
 */
public final class OpenKey implements AutoCloseable {

  /** With all at their limit, the request that decrypts still fits into {@link Limits#MAX_BODY_BYTES}. */
  private static final int MAX_PLAINTEXT_BYTES = Limits.MAX_VALUE_BYTES;
  private static final int MAX_ASSOCIATED_DATA_BYTES = 64 * 1024;
  private static final int MAX_CONTEXT_BYTES = 64 * 1024;
  private static final String PREFIX = "vault:v";

  private final TransitKey key;
  private final AuditDetails audit;
  private final EncryptionCounter counter;
  private Optional<String> warning = Optional.empty();

  @FunctionalInterface
  interface EncryptionCounter {
    void count(int version) throws Exception;
  }

  public record Ciphertext(String text, int version) {}

  OpenKey(TransitKey key, AuditDetails audit, EncryptionCounter counter) {
    this.key = key;
    this.audit = audit;
    this.counter = counter;
  }

  TransitKey key() {
    return key;
  }

  public boolean isDerived() {
    return key.isDerived();
  }

  void setWarning(String text) {
    warning = Optional.of(text);
  }

  public Optional<String> warning() {
    return warning;
  }

  /** @param requestedVersion 0 for the latest */
  public Ciphertext encrypt(long requestedVersion, byte[] context, byte[] associatedData, byte[] plaintext)
      throws Exception {
    require(plaintext.length <= MAX_PLAINTEXT_BYTES,
        "plaintext is larger than 1 MiB: encrypt it yourself with a key from transit/datakey");
    require(associatedData.length <= MAX_ASSOCIATED_DATA_BYTES, "associated_data is larger than 64 KiB");
    int version = encryptionVersion(requestedVersion);
    requireContext(context);
    counter.count(version);
    recordUse(version);
    return new Ciphertext(
        PREFIX + version + ":"
            + Base64.getEncoder().encodeToString(key.encrypt(version, context, associatedData, plaintext)),
        version);
  }

  private void requireContext(byte[] context) throws Failure {
    require(!isDerived() || context.length > 0,
        "missing 'context' for key derivation; the key was created using a derived key, which means additional, "
            + "per-request information must be included in order to perform operations with the key");
    require(context.length <= MAX_CONTEXT_BYTES, "context is larger than 64 KiB");
  }

  private int encryptionVersion(long requested) throws Failure {
    if (requested == 0) {
      return key.latestVersion();
    }
    require(requested > 0, "requested version for encryption is negative");
    require(requested <= key.latestVersion(), "requested version for encryption is higher than the latest key version");
    require(requested >= key.settings().minEncryptionVersion(),
        "requested version for encryption is less than the minimum encryption key version");
    require(requested >= key.settings().minDecryptionVersion(),
        "no such key version: it is less than min_decryption_version");
    require(!key.isExhausted((int) requested),
        "requested version for encryption has reached its limit of encryptions: omit key_version");
    return (int) requested;
  }

  /** The caller wipes the result. */
  public byte[] decrypt(String ciphertext, byte[] context, byte[] associatedData) throws Failure {
    require(ciphertext.startsWith(PREFIX), "invalid ciphertext: no prefix");
    int colon = ciphertext.indexOf(':', PREFIX.length());
    require(colon >= 0, "invalid ciphertext: wrong number of fields");
    int version = decryptionVersion(ciphertext.substring(PREFIX.length(), colon));
    byte[] encrypted = decodeBase64(ciphertext.substring(colon + 1));
    requireContext(context);
    require(encrypted.length >= key.overheadBytes(version),
        "invalid ciphertext length: it is truncated, or comes from a key in Vault that was not imported");
    require(key.hasIdOf(version, encrypted), "cipher: message authentication failed: this key's version " + version
        + " did not create the ciphertext. It comes from another key, from a deleted key of the same name, or from a "
        + "version that was lost when a backup was restored");
    try {
      byte[] plaintext = key.decrypt(version, context, associatedData, encrypted);
      recordUse(version);
      return plaintext;
    } catch (DecryptionException _) {
      throw Failure.badRequest(
          "cipher: message authentication failed: the ciphertext was changed, "
              + (key.isImported(version) ? "comes from another key, or " : "or ")
              + (isDerived() ? "context or " : "")
              + "associated_data differs");
    }
  }

  private int decryptionVersion(String text) throws Failure {
    int version;
    try {
      version = Integer.parseInt(text);
    } catch (NumberFormatException _) {
      throw Failure.badRequest("invalid ciphertext: version number could not be decoded");
    }
    require(version <= key.latestVersion(), "invalid ciphertext: version is too new. The latest is "
        + key.latestVersion() + ": it comes from another key, or its version was lost when a backup was restored");
    require(version >= key.settings().minDecryptionVersion(),
        "ciphertext or signature version is disallowed by policy (too old)");
    return version;
  }

  /** Line breaks are ignored, because ciphertexts are kept in files. */
  private static byte[] decodeBase64(String text) throws Failure {
    try {
      return Base64.getDecoder().decode(text.replace("\n", "").replace("\r", ""));
    } catch (IllegalArgumentException _) {
      throw Failure.badRequest("invalid ciphertext: could not decode base64");
    }
  }

  /** The access record gets the oldest version, which shows who still depends on it. */
  private void recordUse(int version) {
    if (audit.versionRead() == 0 || version < audit.versionRead()) {
      audit.setVersionRead(version);
    }
  }

  @Override
  public void close() {
    key.close();
  }
}
