package io.spike.api.wire;

import io.spike.api.PolicyHistoryAnswer;
import io.spike.api.PolicyHistoryRequest;

/** JSON codecs for {@code /v1/acl/history}, which lists the versions of a policy. */
public final class PolicyHistoryCodecs {

  public static final Codec<PolicyHistoryRequest> REQUEST = Codecs.of(PolicyHistoryRequest.class);
  public static final Codec<PolicyHistoryAnswer> ANSWER = Codecs.of(PolicyHistoryAnswer.class);

  private PolicyHistoryCodecs() {}
}
