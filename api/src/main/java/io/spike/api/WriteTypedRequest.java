package io.spike.api;

import java.time.Instant;
import java.util.Arrays;
import org.jspecify.annotations.Nullable;

/**
 * {@code POST /v1/secrets/typed/write}, which returns a {@link WriteTypedResponse}. The creator must close the request, which wipes the
 * data.
 *
 * @param path as sent, not validated here
 * @param attributes replace all of the secret's attributes; must not be null
 * @param data a JSON object to write as a new version; null to change only the attributes
 * @param revision the {@link SecretInfo#revision} that the secret must have, or {@code 0} if it must not exist; empty for no check
 * @param creationTimestamp if this request creates the secret, the time to report in place of the current time
 * @param lastUpdated likewise, until the secret changes
 * @param renewBy the renewal date of the new version, or else of the current one; null for no change
 * @param clearRenewBy whether to remove the renewal date that was set earlier
 */
@SuppressWarnings("ArrayRecordComponent") // never compared
@Json(required = {"path", "attributes"})
public record WriteTypedRequest(String path, @Nullable SecretAttributes attributes,
    @OmitEmpty @JsonField(kind = "JSON_OBJECT") byte @Nullable [] data, @OmitEmpty String revision,
    @OmitEmpty @Nullable Instant creationTimestamp, @OmitEmpty @Nullable Instant lastUpdated,
    @OmitEmpty @Nullable Instant renewBy, @OmitEmpty boolean clearRenewBy) implements AutoCloseable {

  /** Without a renewal date. */
  public WriteTypedRequest(String path, @Nullable SecretAttributes attributes, byte @Nullable [] data, String revision,
      @Nullable Instant creationTimestamp, @Nullable Instant lastUpdated) {
    this(path, attributes, data, revision, creationTimestamp, lastUpdated, null, false);
  }

  @Override
  public void close() {
    if (data != null)
      Arrays.fill(data, (byte) 0);
  }
}
