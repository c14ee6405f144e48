package io.spike.nexus.api.spike;

import io.spike.api.endpoint.CipherEndpoints;
import io.spike.api.secret.CipherFormat;
import io.spike.nexus.call.Call;
import io.spike.nexus.call.Result;
import io.spike.nexus.cipher.Blob;
import io.spike.nexus.cipher.TenantCipher;
import io.spike.nexus.http.HttpResponse;
import io.spike.nexus.http.StreamingBody;
import io.spike.store.crypto.Crypto;
import io.spike.store.policy.ReservedPaths;
import java.io.ByteArrayInputStream;
import java.io.InputStream;
import java.io.SequenceInputStream;
import java.time.Duration;
import java.time.Instant;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * HTTP routes for encryption as a service with binary bodies, which have a version byte before the ciphertext. Callers
 * are authorized before their body is read.
 */
final class CipherStreams {

  /** Bodies up to this size are buffered: Go SPIKE's limit plus a blob's header and tag. */
  private static final int MAX_BUFFERED_BYTES = 64 * 1024 + CipherFormat.HEAD_BYTES + CipherFormat.TAG_BYTES;
  /** The time limit for receiving a body, so that a slow client cannot hold a slot forever. */
  private static final Duration UPLOAD_TIMEOUT = Duration.ofMinutes(15);

  private final TenantCipher cipher;

  CipherStreams(TenantCipher cipher) {
    this.cipher = cipher;
  }

  SpikeRoute<StreamingBody> encryptRoute() {
    return SpikeRoute.streamingRoute(CipherEndpoints.ENCRYPT_BYTES, ReservedPaths.CIPHER, this::encrypt)
        .validatedBy(
            body -> contentLengthError(body, cipher.maxBytes(), CipherRoutes.plaintextTooLong(cipher.maxBytes())));
  }

  SpikeRoute<StreamingBody> decryptRoute() {
    return SpikeRoute.streamingRoute(CipherEndpoints.DECRYPT_BYTES, ReservedPaths.CIPHER, this::decrypt)
        .validatedBy(body -> contentLengthError(body, maxBlobBytes(), blobTooLong()));
  }

  private static @Nullable String contentLengthError(StreamingBody body, long max, String error) {
    return body.length() > max ? error : null;
  }

  /** Bytes of the largest blob, the version byte included. */
  private long maxBlobBytes() {
    return (long) CipherFormat.HEAD_BYTES + cipher.maxBytes() + CipherFormat.TAG_BYTES;
  }

  private String blobTooLong() {
    return CipherRoutes.ciphertextTooLong(maxBlobBytes() - CipherFormat.HEAD_BYTES);
  }

  private HttpResponse encrypt(Call call, StreamingBody body) throws Exception {
    body.setLimit(cipher.maxBytes(), CipherRoutes.plaintextTooLong(cipher.maxBytes()));
    byte[] firstBytes = body.readNBytes(MAX_BUFFERED_BYTES + 1);
    try {
      if (firstBytes.length > MAX_BUFFERED_BYTES) {
        Result<Blob> encrypted = cipher.encrypt(call, fullBody(firstBytes, 0, body));
        InputStream version = new ByteArrayInputStream(new byte[]{CipherFormat.VERSION});
        return Responses.octets(new HttpResponse.StreamedBody(1 + encrypted.value().length(),
            new SequenceInputStream(version, encrypted.value().bytes())), encrypted.position());
      }
      call.restartDeadline();
      Result<byte[]> encrypted = cipher.encrypt(call, firstBytes);
      return Responses.octets(withVersion(encrypted.value()), encrypted.position());
    } finally {
      Crypto.wipe(firstBytes);
    }
  }

  private static byte[] withVersion(byte[] encrypted) {
    byte[] blob = new byte[1 + encrypted.length];
    blob[0] = CipherFormat.VERSION;
    System.arraycopy(encrypted, 0, blob, 1, encrypted.length);
    return blob;
  }

  private HttpResponse decrypt(Call call, StreamingBody body) throws Exception {
    body.setLimit(maxBlobBytes(), blobTooLong());
    byte[] blob = body.readNBytes(MAX_BUFFERED_BYTES + 1);
    if (blob.length == 0) {
      return Responses.plainTextBadRequest("crypto_failed_to_read_version", "the ciphertext is empty");
    }
    if (!CipherFormat.isReadable(Byte.toUnsignedInt(blob[0]))) {
      return Responses.plainTextBadRequest("crypto_unsupported_version", "unsupported ciphertext version "
          + Byte.toUnsignedInt(blob[0]) + ": expected " + CipherFormat.VERSION + " or " + CipherFormat.VERSION_OF_0_8);
    }
    if (blob.length < CipherFormat.HEAD_BYTES) {
      return Responses.plainTextBadRequest("crypto_failed_to_read_nonce",
          "the ciphertext is truncated: its nonce is incomplete");
    }
    if (blob.length > MAX_BUFFERED_BYTES) {
      Result<Optional<Blob>> decrypted = cipher.decrypt(call, fullBody(blob, 1, body));
      return decrypted.value()
          .map(
              large -> Responses.octets(new HttpResponse.StreamedBody(large.length(), large.bytes()),
                  decrypted.position()))
          .orElseGet(CipherStreams::decryptionFailed);
    }
    call.restartDeadline();
    Result<Optional<byte[]>> decrypted = cipher.decrypt(call, blob, 1);
    return decrypted.value().map(plaintext -> Responses.octets(plaintext, decrypted.position()))
        .orElseGet(CipherStreams::decryptionFailed);
  }

  private static HttpResponse decryptionFailed() {
    return Responses.plainTextBadRequest("decryption failed", CipherRoutes.DECRYPTION_FAILED);
  }

  private static InputStream fullBody(byte[] firstBytes, int offset, StreamingBody rest) {
    rest.setDeadline(Instant.now().plus(UPLOAD_TIMEOUT));
    return new SequenceInputStream(new ByteArrayInputStream(firstBytes, offset, firstBytes.length - offset), rest);
  }
}
