package io.spike.api.wire;

import io.spike.api.SimulateAnswer;
import io.spike.api.SimulateAnswer.Effect;
import io.spike.api.SimulateRequest;

/** The messages of {@code /v1/acl/simulate}, see {@code openapi.yaml}. */
public final class SimulateCodecs {

  public static final Codec<SimulateRequest> REQUEST = Codecs.of(SimulateRequest.class);
  public static final Codec<SimulateAnswer> ANSWER = Codecs.of(SimulateAnswer.class);

  private SimulateCodecs() {}

  /** One as a JSON object without line breaks. */
  public static byte[] line(Effect effect) {
    return SimulateAnswerEffectCodec.INSTANCE.encode(effect);
  }
}
