package io.spike.api;

import java.util.Arrays;
import org.jspecify.annotations.Nullable;

/**
 * The current version of a secret with its attributes, both from the same moment. The receiver must close it, which wipes the data.
 *
 * @param secret its attributes and timestamps
 * @param data a JSON object as it was written, without whitespace; null for a version without values
 * @param err null on success
 * @param hasCustomMetadata whether the secret has custom metadata, which this response omits
 * @param newest whether no later version exists, not even a deleted one; false without the metadata permission, and earlier releases omit it
 */
@SuppressWarnings("ArrayRecordComponent") // never compared
@Json
public record ReadTypedResponse(SecretInfo secret, @JsonField(kind = "JSON_OBJECT") byte @Nullable [] data,
    @Nullable ErrorCode err, @OmitEmpty boolean hasCustomMetadata, @OmitEmpty boolean newest) implements AutoCloseable {

  @Override
  public void close() {
    if (data != null)
      Arrays.fill(data, (byte) 0);
  }
}
