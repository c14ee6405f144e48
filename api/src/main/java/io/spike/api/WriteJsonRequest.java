package io.spike.api;

import java.util.Arrays;
import java.util.OptionalLong;
import org.jspecify.annotations.Nullable;

/**
 * {@code POST /v1/secrets/json/write}, which returns a {@link WriteSecretAnswer}. The creator must close the request,
 * which wipes the data.
 *
 * @param path as sent, not validated here
 * @param data a JSON object, stored as it is except for whitespace; must not be null
 * @param patch whether {@code data} is a merge patch (RFC 7386) for the current version
 * @param cas the version that must be current, 0 for none; empty for no check
 */
@SuppressWarnings("ArrayRecordComponent") // never compared
@Json
public record WriteJsonRequest(String path, @JsonField(kind = "JSON_OBJECT") byte @Nullable [] data,
    @OmitEmpty boolean patch, @OmitEmpty OptionalLong cas) implements AutoCloseable {

  @Override
  public void close() {
    if (data != null)
      Arrays.fill(data, (byte) 0);
  }
}
