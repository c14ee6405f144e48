package io.spike.api.wire;

import io.spike.api.RemoveVersionsAnswer;
import io.spike.api.RemoveVersionsRequest;
import io.spike.api.WriteSecretAnswer;
import io.spike.api.WriteSecretRequest;

/** The codecs of the native routes that change secrets. */
public final class SecretWriteCodecs {

  public static final Codec<WriteSecretRequest> WRITE_REQUEST = Codecs.of(WriteSecretRequest.class);
  public static final Codec<WriteSecretAnswer> WRITE_ANSWER = Codecs.of(WriteSecretAnswer.class);
  public static final Codec<RemoveVersionsRequest> REMOVE_REQUEST = Codecs.of(RemoveVersionsRequest.class);
  public static final Codec<RemoveVersionsAnswer> REMOVE_ANSWER = Codecs.of(RemoveVersionsAnswer.class);

  private SecretWriteCodecs() {}
}
