package io.spike.api.wire;

import io.spike.api.MemberRequest;
import io.spike.api.MembersAnswer;

/** The messages of {@code /v1/cluster/members}, see {@code openapi.yaml}. */
public final class MemberCodecs {

  public static final Codec<MemberRequest> REQUEST = Codecs.of(MemberRequest.class);
  public static final Codec<MembersAnswer> ANSWER = Codecs.of(MembersAnswer.class);

  private MemberCodecs() {}
}
