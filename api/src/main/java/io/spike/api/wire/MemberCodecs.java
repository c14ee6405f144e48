package io.spike.api.wire;

import io.spike.api.MemberRequest;
import io.spike.api.MembersAnswer;

/** JSON codecs for {@code /v1/cluster/members}, which lists, adds and removes Raft members. */
public final class MemberCodecs {

  public static final Codec<MemberRequest> REQUEST = Codecs.of(MemberRequest.class);
  public static final Codec<MembersAnswer> ANSWER = Codecs.of(MembersAnswer.class);

  private MemberCodecs() {}
}
