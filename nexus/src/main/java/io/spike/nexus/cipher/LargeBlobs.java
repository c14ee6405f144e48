package io.spike.nexus.cipher;

import io.spike.api.Reason;
import io.spike.nexus.call.Call;
import io.spike.nexus.call.Failure;
import io.spike.nexus.call.Result;
import io.spike.nexus.cipher.Spool.Spooled;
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
 * Handles stream-mode bodies too large to buffer. The ciphertext is kept in a {@link Spool}, because the response
 * cannot start before the body is read, and no plaintext may be sent before the tag is verified. Thread-safe.
 */
final class LargeBlobs {

  private static final Logger LOG = LoggerFactory.getLogger(LargeBlobs.class);

  private final CallerKeys keys;
  private final Spool spool;

  LargeBlobs(CallerKeys keys, Spool spool) {
    this.keys = keys;
    this.spool = spool;
  }

  Result<Blob> encrypt(Call call, InputStream plaintext) throws Exception {
    CipherKeys current = keys.encrypting(call, found -> found).value();
    return withSpoolFile(spooled -> {
      try (OutputStream sink = spooled.sink()) {
        current.encrypt(plaintext, sink);
      }
      // Minutes may have passed, so authorize the caller again.
      call.bodyHasArrived();
      return keys.encrypting(call, _ -> blob(spooled, spooled.all(), spooled.size()));
    }, _ -> true);
  }

  Result<Optional<Blob>> decrypt(Call call, InputStream encrypted) throws Exception {
    return withSpoolFile(spooled -> {
      try (OutputStream sink = spooled.sink()) {
        encrypted.transferTo(sink);
      }
      call.bodyHasArrived();
      long size = spooled.size();
      return keys.decrypting(call, found -> found.decrypt(spooled::all, size)
          .map(plaintext -> blob(spooled, plaintext, size - Crypto.NONCE - Crypto.TAG)));
    }, Optional::isPresent);
  }

  @FunctionalInterface
  private interface Spooling<T> {
    Result<T> into(Spooled spooled) throws Exception;
  }

  /** Releases the spool file unless a blob in the result owns it. */
  private <T> Result<T> withSpoolFile(Spooling<T> spooling, Predicate<T> isHeld) throws Exception {
    Spooled spooled = open();
    boolean held = false;
    try {
      Result<T> result = spooling.into(spooled);
      held = isHeld.test(result.value());
      return result;
    } catch (IOException e) {
      if (spooled.isBroken()) {
        throw spoolFailure(e);
      }
      throw e;
    } finally {
      if (!held) {
        spooled.close();
      }
    }
  }

  private Spooled open() throws Failure {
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

  private static Blob blob(Spooled spooled, InputStream bytes, long length) {
    return new Blob(length, new FilterInputStream(bytes) {
      @Override
      public void close() throws IOException {
        spooled.close();
      }
    });
  }
}
