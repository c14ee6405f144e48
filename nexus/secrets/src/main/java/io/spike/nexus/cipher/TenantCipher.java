package io.spike.nexus.cipher;

import io.spike.nexus.call.Call;
import io.spike.nexus.call.Result;
import io.spike.nexus.log.LogReader;
import io.spike.nexus.log.LogWriter;
import io.spike.nexus.tenant.Tenants;
import io.spike.store.EventStore;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Path;
import java.util.Optional;
import java.util.function.Consumer;

/**
 * Encrypts and decrypts with the keys of the caller's tenant. Encrypted data is the nonce, ciphertext and tag,
 * concatenated. Thread-safe.
 */
public final class TenantCipher {

  private final CallerCipherKeys keys;
  private final LargeBlobCipher largeBlobCipher;
  private final int maxBytes;

  /**
   * @param maxBytes the largest plaintext that the APIs accept
   * @param spoolDirectory a directory for large ciphertexts, private to this node
   * @param onEncryption called with the tenant's name after each encryption
   */
  public TenantCipher(EventStore store, Tenants tenants, LogReader reader, LogWriter writer, int maxBytes,
      Path spoolDirectory, Consumer<String> onEncryption) throws IOException {
    this.keys = new CallerCipherKeys(store, reader, writer, tenants, onEncryption);
    this.largeBlobCipher = new LargeBlobCipher(keys, CiphertextSpool.create(spoolDirectory));
    this.maxBytes = maxBytes;
  }

  public int maxBytes() {
    return maxBytes;
  }

  /** Encrypts; the caller still owns the plaintext. */
  public Result<byte[]> encrypt(Call call, byte[] plaintext) throws Exception {
    return keys.runEncryption(call, cipherKeys -> cipherKeys.encrypt(plaintext));
  }

  /**
   * Decrypts; the caller must wipe the plaintext.
   *
   * @param offset where the nonce begins
   * @return empty if no key of the caller's tenant decrypts it
   */
  public Result<Optional<byte[]>> decrypt(Call call, byte[] encrypted, int offset) throws Exception {
    return keys.runDecryption(call, cipherKeys -> cipherKeys.decrypt(encrypted, offset));
  }

  /** Encrypts a stream too large to buffer. The stream may be slow but must end. */
  public Result<Blob> encrypt(Call call, InputStream plaintext) throws Exception {
    return largeBlobCipher.encrypt(call, plaintext);
  }

  /**
   * Decrypts a stream too large to buffer. The stream may be slow but must end.
   *
   * @return empty if no key of the caller's tenant decrypts it
   */
  public Result<Optional<Blob>> decrypt(Call call, InputStream encrypted) throws Exception {
    return largeBlobCipher.decrypt(call, encrypted);
  }
}
