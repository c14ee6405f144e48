package io.spike.nexus.api.spike;

import io.spike.api.ImportSecretRequest;
import io.spike.api.Limits;
import io.spike.api.secret.Validation;
import io.spike.api.wire.BadMessageException;
import io.spike.api.wire.Codecs;
import io.spike.api.wire.RawJson;
import io.spike.api.wire.ValuesJson;
import io.spike.nexus.secret.ImportedVersion;
import io.spike.nexus.secret.SecretPaths;
import io.spike.store.crypto.Crypto;
import io.spike.store.move.MovedSecret;
import io.spike.store.secret.SecretCommand;
import io.spike.store.tenant.TenantPath;
import java.time.Instant;
import org.jspecify.annotations.Nullable;

/**
 * A parsed request to import one secret version from another deployment. The values are in their stored form and are
 * wiped on close.
 */
final class ImportRequest implements AutoCloseable {

  private static final Instant MAX_TIME = Instant.parse("2262-01-01T00:00:00Z");
  private static final int MAX_VERSIONS_KEPT = 10_000;

  private final ImportSecretRequest request;
  private final @Nullable String keyNameError;
  private final byte[] value;

  private ImportRequest(ImportSecretRequest request, @Nullable String keyNameError, byte[] value) {
    this.request = request;
    this.keyNameError = keyNameError;
    this.value = value;
  }

  static ImportRequest parse(byte[] body) throws BadMessageException {
    try (ImportSecretRequest request = Codecs.of(ImportSecretRequest.class).decode(body)) {
      byte[] json = request.json();
      if (json != null) {
        RawJson values = RawJson.parse(json);
        if (!values.isObject() || request.values() != null) {
          throw new BadMessageException(
              "field 'json' must contain a JSON object as text and cannot be combined with 'values'");
        }
        return new ImportRequest(request, null, values.bytes());
      }
      return new ImportRequest(request, Validation.keyNames(request.values()), ValuesJson.encode(request.values()));
    }
  }

  /** As sent. */
  String path() {
    return request.path();
  }

  boolean dryRun() {
    return request.dryRun();
  }

  /** The version to import, for a valid request. Usable until this is closed. */
  ImportedVersion version() {
    return new ImportedVersion(TenantPath.parse(request.path()), request.version(), value, request.createdTime(),
        request.secretCreatedTime(), (int) request.maxVersions(),
        request.destroyed() ? MovedSecret.State.GONE : MovedSecret.State.LIVE, "");
  }

  /** The validation error; null if the request is valid. */
  @Nullable
  String validationError() {
    String pathError = SecretPaths.validationError(request.path());
    if (pathError != null || keyNameError != null) {
      return pathError != null ? pathError : keyNameError;
    }
    if (request.version() < 1) {
      return "version must be at least 1, not " + request.version();
    }
    if (request.version() > SecretCommand.ImportSecret.MAX_VERSION) {
      return "version must be at most " + SecretCommand.ImportSecret.MAX_VERSION + ", not " + request.version();
    }
    if (request.maxVersions() < 0 || request.maxVersions() > MAX_VERSIONS_KEPT) {
      return "maxVersions must be 1 to " + MAX_VERSIONS_KEPT + ", or 0, not " + request.maxVersions();
    }
    if (!isValidTime(request.createdTime()) || !isValidTime(request.secretCreatedTime())) {
      return (isValidTime(request.createdTime()) ? "secretCreatedTime" : "createdTime")
          + " must be a time after 1970-01-01 and before 2262-01-01";
    }
    if (request.destroyed() && (request.values() != null || request.json() != null)) {
      return "a destroyed version must not have values";
    }
    return value.length > Limits.MAX_VALUE_BYTES
        ? "values must be at most " + Limits.MAX_VALUE_BYTES + " bytes of JSON, not " + value.length
        : null;
  }

  private static boolean isValidTime(Instant time) {
    return time.isAfter(Instant.EPOCH) && time.isBefore(MAX_TIME);
  }

  @Override
  public void close() {
    Crypto.wipe(value);
  }
}
