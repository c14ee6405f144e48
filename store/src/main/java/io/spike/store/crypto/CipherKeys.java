package io.spike.store.crypto;

import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;
import java.util.HexFormat;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.stream.Stream;

/**
 * One tenant's decrypted keys for encryption as a service (the cipher API, like Vault's transit engine): its own, by
 * epoch, and decrypt-only keys imported from Go SPIKE or from another cluster. Owns them and wipes them on
 * close. Thread-safe.
 *
 * <p>Never includes the root key or another tenant's key, so cipher data and store data cannot be decrypted with each
 * other's keys.
 */
public final class CipherKeys implements AutoCloseable {

  private static final byte[] NO_AAD = {};
  private static final byte[] FINGERPRINT_PREFIX = "spike cipher key fingerprint\n".getBytes(StandardCharsets.UTF_8);
  private static final int FINGERPRINT_BYTES = 16;

  private final SortedMap<Integer, SecretBytes> ownKeys = new ConcurrentSkipListMap<>(
      (a, b) -> Integer.compareUnsigned(b, a));
  /** Newest first. */
  private final List<SecretBytes> importedKeys = new CopyOnWriteArrayList<>();

  /** Adds the key of an epoch and takes ownership of it; an existing key is kept. */
  public void addOwn(int epoch, SecretBytes key) {
    if (ownKeys.putIfAbsent(epoch, key) != null) {
      key.close();
    }
  }

  /** Adds an imported key as the newest and takes ownership of it; an existing key is kept. */
  public void addImported(SecretBytes key) {
    if (key.use(this::hasImported)) {
      key.close();
    } else {
      importedKeys.addFirst(key);
    }
  }

  /** Whether this key was imported. Timing does not depend on the key's bytes. */
  public boolean hasImported(byte[] key) {
    return importedKeys.stream().filter(known -> known.matches(key)).count() > 0;
  }

  /** Whether this is one of the tenant's own or imported keys. */
  public boolean has(byte[] key) {
    return hasImported(key) || ownKeys.values().stream().anyMatch(own -> own.matches(key));
  }

  /** Copies of all keys, in the reverse of the order in which decryption tries them. The caller wipes them. */
  public List<byte[]> copyAll() {
    return Stream.concat(ownKeys.values().stream(), importedKeys.stream()).map(SecretBytes::copy).toList().reversed();
  }

  /** Like {@link #copyAll}, without the imported keys. */
  public List<byte[]> copyOwn() {
    return ownKeys.values().stream().map(SecretBytes::copy).toList().reversed();
  }

  public boolean hasAnyImported() {
    return !importedKeys.isEmpty();
  }

  /** Identifies the imported keys without revealing them. Part of the format of tenant exports. */
  public List<String> importedFingerprints() {
    return importedKeys.stream().map(CipherKeys::fingerprint).toList();
  }

  /** Whether one of the tenant's own or imported keys has this fingerprint. */
  public boolean hasFingerprint(String fingerprint) {
    return Stream.concat(ownKeys.values().stream(), importedKeys.stream()).map(CipherKeys::fingerprint)
        .anyMatch(fingerprint::equals);
  }

  private static String fingerprint(SecretBytes key) {
    return key.use(bytes -> HexFormat.of().formatHex(Crypto.sha256(FINGERPRINT_PREFIX, bytes), 0, FINGERPRINT_BYTES));
  }

  /** AES-256-GCM without AAD under the tenant's newest own key: fresh random nonce, ciphertext, tag. */
  public byte[] encrypt(byte[] plaintext) {
    return Crypto.encrypt(ownKeys.values().iterator().next(), NO_AAD, plaintext);
  }

  /**
   * Decrypts the nonce, ciphertext and tag from {@code offset} to the end. Tries the tenant's own keys, then the
   * imported ones, each newest first.
   *
   * @return empty if no key decrypts it
   */
  public Optional<byte[]> decrypt(byte[] encrypted, int offset) {
    return Stream.concat(ownKeys.values().stream(), importedKeys.stream())
        .flatMap(key -> decrypt(key, encrypted, offset).stream()).findFirst();
  }

  /** As {@link #encrypt(byte[])}, of any length; closes neither stream. */
  public void encrypt(InputStream plaintext, OutputStream encrypted) throws IOException {
    GcmStream.encrypt(ownKeys.values().iterator().next(), plaintext, encrypted);
  }

  /** A nonce, ciphertext and tag that can be read repeatedly. */
  @FunctionalInterface
  public interface CiphertextSource {
    /** Opens a stream from the start of the nonce. */
    InputStream open() throws IOException;
  }

  /**
   * As {@link #decrypt(byte[], int)}, for any length. The tag is verified before this returns.
   *
   * @param length length of {@code encrypted}, at least that of nonce and tag
   * @return the plaintext, which the caller closes; empty if no key decrypts it
   */
  public Optional<InputStream> decrypt(CiphertextSource encrypted, long length) throws IOException {
    for (SecretBytes key : Stream.concat(ownKeys.values().stream(), importedKeys.stream()).toList()) {
      boolean authentic;
      try (InputStream first = encrypted.open()) {
        authentic = GcmStream.isAuthentic(key, first, length);
      }
      if (authentic) {
        return Optional.of(GcmStream.decrypt(key, encrypted.open(), length));
      }
    }
    return Optional.empty();
  }

  private static Optional<byte[]> decrypt(SecretBytes key, byte[] encrypted, int offset) {
    try {
      return Optional.of(Crypto.decrypt(key, NO_AAD, encrypted, offset));
    } catch (DecryptionException _) {
      return Optional.empty();
    }
  }

  @Override
  public void close() {
    ownKeys.values().forEach(SecretBytes::close);
    importedKeys.forEach(SecretBytes::close);
  }
}
