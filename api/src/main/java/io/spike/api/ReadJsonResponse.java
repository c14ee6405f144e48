package io.spike.api;

import java.util.Arrays;
import org.jspecify.annotations.Nullable;

/**
 * One version of a secret with its JSON types. The receiver must close it, which wipes the data.
 *
 * @param version the version number
 * @param data a JSON object as it was written, without whitespace; null for a version without values
 * @param err null on success
 */
@SuppressWarnings("ArrayRecordComponent") // never compared
@Json
public record ReadJsonResponse(long version, @JsonField(kind = "JSON_OBJECT") byte @Nullable [] data,
    @Nullable ErrorCode err) implements AutoCloseable {

  @Override
  public void close() {
    if (data != null)
      Arrays.fill(data, (byte) 0);
  }
}
