package io.spike.api.wire;

import io.spike.api.AuditGap;
import io.spike.api.ErrorCode;
import io.spike.api.PutPolicyRequest;
import io.spike.api.SimulateAnswer;
import io.spike.api.SimulateAnswer.Effect;
import io.spike.api.SimulateRequest;
import java.time.Instant;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** The messages of {@code /v1/acl/simulate}, see {@code openapi.yaml}. */
public final class SimulateCodecs {

  /** See {@link SimulateRequest}. */
  public static final Codec<SimulateRequest> REQUEST = new Message<>() {
    final Field<List<PutPolicyRequest>> policies = list("policies", new PolicyCodecs.PutRequest(true).kind(),
        SimulateRequest::policies);
    final Field<List<String>> deleted = list("deleted", Kind.TEXT, SimulateRequest::deleted);
    final Field<Instant> since = field("since", Kind.TIME, SimulateRequest::since);
    final Field<String> after = text("after", SimulateRequest::after).optional();

    @Override
    SimulateRequest make(Found found) {
      return new SimulateRequest(found.get(policies), found.get(deleted), found.get(since), found.get(after));
    }
  };
  private static final Message<Effect> EFFECT = new Message<>() {
    final Field<Boolean> gains = bool("gains", Effect::gains);
    final Field<String> actor = text("actor", Effect::actor);
    final Field<String> operation = text("operation", Effect::operation);
    final Field<String> path = text("path", Effect::path);
    final Field<String> rule = text("rule", Effect::rule);
    final Field<Long> count = number("count", Effect::count);
    final Field<Instant> last = field("last", Kind.TIME, Effect::last);

    @Override
    Effect make(Found found) {
      return new Effect(found.get(gains), found.get(actor), found.get(operation), found.get(path), found.get(rule),
          found.get(count), found.get(last));
    }
  };
  /** See {@link SimulateAnswer}. */
  public static final Codec<SimulateAnswer> ANSWER = new Message<>() {
    final Field<List<Effect>> effects = list("effects", EFFECT.kind(), SimulateAnswer::effects);
    final Field<Long> accesses = number("accesses", SimulateAnswer::accesses);
    final Field<String> next = text("next", SimulateAnswer::next).optional();
    final Field<List<AuditGap>> gaps = list("gaps", AuditGapCodec.GAP, SimulateAnswer::gaps).optional();
    final Field<@Nullable ErrorCode> err = err(SimulateAnswer::err);

    @Override
    SimulateAnswer make(Found found) {
      return new SimulateAnswer(found.get(effects), found.get(accesses), found.get(next), found.get(err),
          found.get(gaps));
    }
  };

  private SimulateCodecs() {}

  /** One as a JSON object without line breaks. */
  public static byte[] line(Effect effect) {
    return EFFECT.encode(effect);
  }
}
