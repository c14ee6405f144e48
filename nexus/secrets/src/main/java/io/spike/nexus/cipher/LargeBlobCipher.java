package io.spike.nexus.cipher;

import io.spike.api.Reason;
import io.spike.nexus.call.Call;
import io.spike.nexus.call.Failure;
import io.spike.nexus.call.Result;
import io.spike.nexus.cipher.CiphertextSpool.SpoolFile;
import io.spike.store.crypto.CipherKeys;
import io.spike.store.crypto.Crypto;
import java.io.FilterInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.util.Optional;
import java.util.function.Predicate;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Encrypts and decrypts request bodies too large to buffer. The ciphertext is kept in a {@link CiphertextSpool},
 * because the response cannot start before the body is read, and no plaintext may be sent before the tag is verified.
 * Thread-safe.
 */
final class LargeBlobCipher {

  private static final Logger LOG = LoggerFactory.getLogger(LargeBlobCipher.class);

  private final CallerCipherKeys keys;
  private final CiphertextSpool spool;

  LargeBlobCipher(CallerCipherKeys keys, CiphertextSpool spool) {
    this.keys = keys;
    this.spool = spool;
  }

  Result<Blob> encrypt(Call call, InputStream plaintext) throws Exception {
    CipherKeys currentKeys = keys.runEncryption(call, cipherKeys -> cipherKeys).value();
    return withSpoolFile(spooled -> {
      try (OutputStream sink = spooled.openOutput()) {
        currentKeys.encrypt(plaintext, sink);
      }
      // Minutes may have passed, so authorize the caller again.
      call.restartDeadline();
      return keys.runEncryption(call, _ -> blob(spooled, spooled.openInput(), spooled.size()));
    }, _ -> true);
  }

  Result<Optional<Blob>> decrypt(Call call, InputStream encrypted) throws Exception {
    return withSpoolFile(spooled -> {
      try (OutputStream sink = spooled.openOutput()) {
        encrypted.transferTo(sink);
      }
      call.restartDeadline();
      long size = spooled.size();
      return keys.runDecryption(call, cipherKeys -> cipherKeys.decrypt(spooled::openInput, size)
          .map(plaintext -> blob(spooled, plaintext, size - Crypto.NONCE_BYTES - Crypto.TAG_BYTES)));
    }, Optional::isPresent);
  }

  @FunctionalInterface
  private interface SpoolOperation<T> {
    Result<T> runWith(SpoolFile spooled) throws Exception;
  }

  /** Releases the spool file unless a blob in the result owns it. */
  private <T> Result<T> withSpoolFile(SpoolOperation<T> spooling, Predicate<T> resultOwnsFile) throws Exception {
    SpoolFile spooled = open();
    boolean ownedByResult = false;
    try {
      Result<T> result = spooling.runWith(spooled);
      ownedByResult = resultOwnsFile.test(result.value());
      return result;
    } catch (IOException e) {
      if (spooled.hasIoFailed()) {
        throw spoolFailure(e);
      }
      throw e;
    } finally {
      if (!ownedByResult) {
        spooled.close();
      }
    }
  }

  private SpoolFile open() throws Failure {
    try {
      return spool.open();
    } catch (IOException e) {
      throw spoolFailure(e);
    }
  }

  /** A local disk error is not the client's fault. */
  private static Failure spoolFailure(IOException e) {
    LOG.error("cannot buffer a large cipher payload for the response: {}", e.toString());
    return Failure.notReady(Reason.OVERLOADED,
        "this node has no space to buffer a large cipher payload; retry, or use another node");
  }

  private static Blob blob(SpoolFile spooled, InputStream bytes, long length) {
    return new Blob(length, new FilterInputStream(bytes) {
      @Override
      public void close() throws IOException {
        spooled.close();
      }
    });
  }
}
