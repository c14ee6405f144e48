package io.spike.api.wire;

import io.spike.api.RotateAnswer;
import io.spike.api.RotateRequest;

/** The codecs of the key rotation route. */
public final class RotateCodecs {

  public static final Codec<RotateRequest> REQUEST = Codecs.of(RotateRequest.class);
  public static final Codec<RotateAnswer> ANSWER = Codecs.of(RotateAnswer.class);

  private RotateCodecs() {}
}
