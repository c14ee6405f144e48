package io.spike.api.wire;

import io.spike.api.GetSecretAnswer;
import io.spike.api.GetSecretRequest;
import io.spike.api.ListSecretsAnswer;
import io.spike.api.PutSecretRequest;
import io.spike.api.SecretMetadataAnswer;
import io.spike.api.SecretVersionsRequest;
import java.util.Arrays;

/** JSON codecs for the secret routes that are compatible with the original Go SPIKE: put, get, list and metadata. */
public final class SecretCodecs {

  public static final Codec<PutSecretRequest> PUT_REQUEST = Codecs.of(PutSecretRequest.class);
  public static final Codec<GetSecretRequest> GET_REQUEST = Codecs.of(GetSecretRequest.class);
  public static final Codec<SecretVersionsRequest> VERSIONS_REQUEST = Codecs.of(SecretVersionsRequest.class);
  public static final Codec<GetSecretAnswer> GET_ANSWER = Codecs.of(GetSecretAnswer.class);
  public static final Codec<ListSecretsAnswer> LIST_ANSWER = Codecs.of(ListSecretsAnswer.class);
  public static final Codec<SecretMetadataAnswer> METADATA_ANSWER = Codecs.of(SecretMetadataAnswer.class);

  private SecretCodecs() {}

  /** Encodes a get response directly from the stored form of {@link ValuesJson}, without decoding it. */
  public static byte[] encodeGetAnswer(byte[] valuesJson) {
    byte[] strings = ValuesJson.strings(valuesJson);
    try {
      return new JsonOutput().beginObject().name("data").raw(strings).endObject().finish();
    } finally {
      if (strings != valuesJson)
        Arrays.fill(strings, (byte) 0);
    }
  }
}
