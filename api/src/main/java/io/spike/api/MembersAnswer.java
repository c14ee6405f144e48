package io.spike.api;

import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The voters and the nodes waiting to join.
 *
 * @param members voters first
 * @param err null on success
 */
@Json
public record MembersAnswer(List<MemberDetails> members, @Nullable ErrorCode err) {

  public MembersAnswer {
    members = List.copyOf(members);
  }
}
