package io.spike.api.wire;

import io.spike.api.RotateAnswer;
import io.spike.api.RotateRequest;

/** The messages about rotations of keys, ours. */
public final class RotateCodecs {

  public static final Codec<RotateRequest> REQUEST = Codecs.of(RotateRequest.class);
  public static final Codec<RotateAnswer> ANSWER = Codecs.of(RotateAnswer.class);

  private RotateCodecs() {}
}
