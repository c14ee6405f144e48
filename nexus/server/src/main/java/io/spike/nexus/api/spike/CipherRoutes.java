package io.spike.nexus.api.spike;

import static io.spike.nexus.api.spike.SpikeRoute.rawRoute;
import static io.spike.nexus.api.spike.SpikeRoute.route;

import io.spike.api.DecryptAnswer;
import io.spike.api.DecryptRequest;
import io.spike.api.EncryptAnswer;
import io.spike.api.EncryptRequest;
import io.spike.api.ErrorCode;
import io.spike.api.ImportCipherKeyAnswer;
import io.spike.api.ImportCipherKeyRequest;
import io.spike.api.Limits;
import io.spike.api.endpoint.CipherEndpoints;
import io.spike.api.secret.CipherFormat;
import io.spike.api.wire.Codecs;
import io.spike.nexus.call.Call;
import io.spike.nexus.call.Failure;
import io.spike.nexus.call.Result;
import io.spike.nexus.cipher.CipherKeyImport;
import io.spike.nexus.cipher.TenantCipher;
import io.spike.nexus.http.HttpResponse;
import io.spike.store.crypto.Crypto;
import io.spike.store.policy.ReservedPaths;
import io.spike.store.tenant.TenantPath;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * HTTP routes for encryption as a service with JSON bodies, and for importing a decryption key.
 *
 * <p>A JSON body is buffered, so no setting raises its limit above {@link Limits#MAX_CIPHER_JSON_BYTES}.
 */
public final class CipherRoutes {

  static final String DECRYPTION_FAILED = "the ciphertext cannot be decrypted with any key of the caller's tenant";
  private static final byte[] NO_BYTES = {};

  private final TenantCipher cipher;
  private final CipherKeyImport keyImport;
  private final int maxJsonPlaintextBytes;

  private CipherRoutes(TenantCipher cipher, CipherKeyImport keyImport) {
    this.cipher = cipher;
    this.keyImport = keyImport;
    this.maxJsonPlaintextBytes = Math.min(cipher.maxBytes(), Limits.MAX_CIPHER_JSON_BYTES);
  }

  public static List<SpikeRoute<?>> of(TenantCipher cipher, CipherKeyImport keyImport) {
    CipherRoutes routes = new CipherRoutes(cipher, keyImport);
    CipherStreams streams = new CipherStreams(cipher);
    return List.of(
        route(CipherEndpoints.ENCRYPT, routes::encrypt).authorizedOn(ReservedPaths.CIPHER)
            .validatedBy(routes::validationError),
        streams.encryptRoute(),
        rawRoute(CipherEndpoints.DECRYPT, routes::decrypt).authorizedOn(ReservedPaths.CIPHER)
            .validatedBy(routes::validationError)
            .authorizedBeforeBodyOn(ReservedPaths.CIPHER),
        streams.decryptRoute(),
        route(CipherEndpoints.IMPORT_CIPHER_KEY, routes::importKey).validatedBy(CipherRoutes::validationError));
  }

  static String plaintextTooLong(long max) {
    return "plaintext must be at most " + max + " bytes";
  }

  /** @param max the maximum length, including the tag */
  static String ciphertextTooLong(long max) {
    return "ciphertext must be at most " + max + " bytes, including its tag";
  }

  private @Nullable String validationError(EncryptRequest request) {
    byte[] plaintext = request.plaintext();
    return plaintext != null && plaintext.length > maxJsonPlaintextBytes
        ? plaintextTooLong(maxJsonPlaintextBytes) + ", not " + plaintext.length
        : null;
  }

  private @Nullable String validationError(DecryptRequest request) {
    byte[] nonce = request.nonce();
    byte[] ciphertext = request.ciphertext();
    if (!CipherFormat.isReadable(request.version())) {
      return "version must be " + CipherFormat.VERSION + " or " + CipherFormat.VERSION_OF_0_8 + ", not "
          + request.version();
    }
    if (nonce == null || nonce.length != CipherFormat.NONCE_BYTES) {
      return "nonce must be " + CipherFormat.NONCE_BYTES + " bytes, not " + (nonce == null ? 0 : nonce.length);
    }
    int max = maxJsonPlaintextBytes + CipherFormat.TAG_BYTES;
    return ciphertext != null && ciphertext.length > max
        ? ciphertextTooLong(max) + ", not " + ciphertext.length
        : null;
  }

  private static @Nullable String validationError(ImportCipherKeyRequest request) {
    byte[] key = request.key();
    if (key == null || key.length != Crypto.KEY_BYTES) {
      return "key must be " + Crypto.KEY_BYTES + " bytes, not " + (key == null ? 0 : key.length);
    }
    return request.tenant().isEmpty() || TenantPath.NAME.matcher(request.tenant()).matches()
        ? null
        : "tenant must match [a-z0-9][a-z0-9-]{0,62}, or be empty for the system tenant";
  }

  private Result<EncryptAnswer> encrypt(Call call, EncryptRequest request) throws Exception {
    byte[] plaintext = request.plaintext();
    Result<byte[]> encrypted = cipher.encrypt(call, plaintext == null ? NO_BYTES : plaintext);
    byte[] bytes = encrypted.value();
    return new Result<>(new EncryptAnswer(CipherFormat.VERSION,
        Arrays.copyOf(bytes, CipherFormat.NONCE_BYTES),
        Arrays.copyOfRange(bytes, CipherFormat.NONCE_BYTES, bytes.length), null), encrypted.position());
  }

  /** For an invalid tag, Go SPIKE returns 500 in JSON mode and 400 in stream mode. */
  private HttpResponse decrypt(Call call, DecryptRequest request) throws Exception {
    Result<Optional<byte[]>> decrypted = cipher.decrypt(call, concat(request.nonce(), request.ciphertext()), 0);
    byte[] plaintext = decrypted.value()
        .orElseThrow(() -> Failure.of(ErrorCode.API_INTERNAL_ERROR, DECRYPTION_FAILED));
    try {
      return Responses.json(Codecs.of(DecryptAnswer.class).encode(new DecryptAnswer(plaintext, null)),
          decrypted.position());
    } finally {
      Crypto.wipe(plaintext);
    }
  }

  private static byte[] concat(byte @Nullable [] nonce, byte @Nullable [] ciphertext) {
    byte[] first = nonce == null ? NO_BYTES : nonce;
    byte[] second = ciphertext == null ? NO_BYTES : ciphertext;
    byte[] both = Arrays.copyOf(first, first.length + second.length);
    System.arraycopy(second, 0, both, first.length, second.length);
    return both;
  }

  private Result<ImportCipherKeyAnswer> importKey(Call call, ImportCipherKeyRequest request) throws Exception {
    byte[] key = request.key();
    Result<Boolean> imported = keyImport.importKey(call, request.tenant(), key == null ? NO_BYTES : key);
    return new Result<>(new ImportCipherKeyAnswer(imported.value(), null),
        imported.position());
  }
}
