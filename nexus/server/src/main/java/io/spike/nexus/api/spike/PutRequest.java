package io.spike.nexus.api.spike;

import io.spike.api.Limits;
import io.spike.api.PutSecretRequest;
import io.spike.api.SecretValues;
import io.spike.api.secret.Validation;
import io.spike.api.wire.BadMessageException;
import io.spike.api.wire.SecretCodecs;
import io.spike.api.wire.ValuesJson;
import io.spike.nexus.secret.SecretPaths;
import io.spike.store.crypto.Crypto;
import org.jspecify.annotations.Nullable;

/** A parsed request to write a new version of a secret. The values are in their stored form and are wiped on close. */
final class PutRequest implements AutoCloseable {

  private final String path;
  private final @Nullable String keyNameError;
  private final byte[] value;

  private PutRequest(String path, @Nullable String keyNameError, byte[] value) {
    this.path = path;
    this.keyNameError = keyNameError;
    this.value = value;
  }

  static PutRequest parse(byte[] body) throws BadMessageException {
    PutSecretRequest request = SecretCodecs.PUT_REQUEST.decode(body);
    try (SecretValues values = request.values()) {
      return new PutRequest(request.path(), Validation.keyNames(values), ValuesJson.encode(values));
    }
  }

  /** As sent. */
  String path() {
    return path;
  }

  /** The stored form: JSON text, null or an object. */
  byte[] value() {
    return value;
  }

  /** The validation error; null if the path, key names and size are valid. */
  @Nullable
  String validationError() {
    String pathError = SecretPaths.validationError(path);
    if (pathError != null || keyNameError != null) {
      return pathError != null ? pathError : keyNameError;
    }
    return value.length > Limits.MAX_VALUE_BYTES
        ? "values must be at most " + Limits.MAX_VALUE_BYTES + " bytes of JSON, not " + value.length
        : null;
  }

  @Override
  public void close() {
    Crypto.wipe(value);
  }
}
