package io.spike.api.wire;

import io.spike.api.SimulateAnswer;
import io.spike.api.SimulateAnswer.Effect;
import io.spike.api.SimulateRequest;

/** JSON codecs for {@code /v1/acl/simulate}, which shows who would gain or lose access after a policy change. */
public final class SimulateCodecs {

  public static final Codec<SimulateRequest> REQUEST = Codecs.of(SimulateRequest.class);
  public static final Codec<SimulateAnswer> ANSWER = Codecs.of(SimulateAnswer.class);

  private SimulateCodecs() {}

  /** Encodes one item as a JSON object without line breaks. */
  public static byte[] line(Effect effect) {
    return SimulateAnswerEffectCodec.INSTANCE.encode(effect);
  }
}
