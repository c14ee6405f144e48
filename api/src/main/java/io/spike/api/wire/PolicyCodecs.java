package io.spike.api.wire;

import io.spike.api.ListPoliciesAnswer;
import io.spike.api.ListPoliciesRequest;
import io.spike.api.PolicyAnswer;
import io.spike.api.PolicyDetails;
import io.spike.api.PolicyIdRequest;
import io.spike.api.PutPolicyRequest;
import java.util.List;

/**
 * The codecs of Go SPIKE's policy routes. Requests use {@code spiffeidPattern} and responses {@code spiffiedPattern}:
 * the misspelling is part of the format. Responses set {@code id} to the name, because clients of Go SPIKE 0.8.0 send
 * it back.
 */
public final class PolicyCodecs {

  public static final Codec<PutPolicyRequest> PUT_REQUEST = Codecs.of(PutPolicyRequest.class);
  public static final Codec<PolicyIdRequest> ID_REQUEST = Codecs.of(PolicyIdRequest.class);
  public static final Codec<ListPoliciesRequest> LIST_REQUEST = Codecs.of(ListPoliciesRequest.class);
  public static final Codec<ListPoliciesAnswer> LIST_ANSWER = Codecs.of(ListPoliciesAnswer.class);
  public static final Codec<PolicyAnswer> ANSWER = Codecs.of(PolicyAnswer.class);

  private PolicyCodecs() {}

  /** An array of whole policies, each as {@link #ANSWER} has it. */
  public static byte[] list(List<PolicyDetails> policies) {
    JsonOutput out = new JsonOutput().beginArray();
    for (PolicyDetails policy : policies) {
      PolicyDetailsCodec.INSTANCE.writeFields(out.beginObject(), policy);
      out.endObject();
    }
    return out.endArray().finish();
  }

  /** Encodes an array of IDs and names only, as Go SPIKE's CLI prints a list. */
  public static byte[] names(List<PolicyDetails> policies) {
    JsonOutput out = new JsonOutput().beginArray();
    policies.forEach(policy -> out.beginObject().name("id").string(policy.name()).name("name").string(policy.name())
        .endObject());
    return out.endArray().finish();
  }
}
