package io.spike.api.wire;

import io.spike.api.PolicyHistoryAnswer;
import io.spike.api.PolicyHistoryRequest;

/** The messages of {@code /v1/acl/history}, see {@code openapi.yaml}. */
public final class PolicyHistoryCodecs {

  public static final Codec<PolicyHistoryRequest> REQUEST = Codecs.of(PolicyHistoryRequest.class);
  public static final Codec<PolicyHistoryAnswer> ANSWER = Codecs.of(PolicyHistoryAnswer.class);

  private PolicyHistoryCodecs() {}
}
