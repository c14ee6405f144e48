package io.spike.nexus.cipher;

import io.spike.nexus.call.Call;
import io.spike.nexus.call.Result;
import io.spike.nexus.log.Reader;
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

  private final CallerKeys keys;
  private final LargeBlobs large;
  private final int maxBytes;

  /**
   * @param maxBytes the largest plaintext that the APIs accept
   * @param spool a directory for large ciphertexts, private to this node
   * @param onEncryption called with the tenant's name after each encryption
   */
  public TenantCipher(EventStore store, Tenants tenants, Reader reader, int maxBytes, Path spool,
      Consumer<String> onEncryption) throws IOException {
    this.keys = new CallerKeys(store, reader, tenants, onEncryption);
    this.large = new LargeBlobs(keys, Spool.in(spool));
    this.maxBytes = maxBytes;
  }

  public int maxBytes() {
    return maxBytes;
  }

  /** Encrypts; the caller still owns the plaintext. */
  public Result<byte[]> encrypt(Call call, byte[] plaintext) throws Exception {
    return keys.encrypting(call, found -> found.encrypt(plaintext));
  }

  /**
   * Decrypts; the caller must wipe the plaintext.
   *
   * @param offset where the nonce begins
   * @return empty if no key of the caller's tenant decrypts it
   */
  public Result<Optional<byte[]>> decrypt(Call call, byte[] encrypted, int offset) throws Exception {
    return keys.decrypting(call, found -> found.decrypt(encrypted, offset));
  }

  /** Encrypts a stream too large to buffer. The stream may be slow but must end. */
  public Result<Blob> encrypt(Call call, InputStream plaintext) throws Exception {
    return large.encrypt(call, plaintext);
  }

  /**
   * Decrypts a stream too large to buffer. The stream may be slow but must end.
   *
   * @return empty if no key of the caller's tenant decrypts it
   */
  public Result<Optional<Blob>> decrypt(Call call, InputStream encrypted) throws Exception {
    return large.decrypt(call, encrypted);
  }
}
