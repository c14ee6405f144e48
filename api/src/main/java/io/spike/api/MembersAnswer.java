package io.spike.api;

import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The voters and the nodes waiting to join.
 *
 * @param members voters first
 * @param warning what a removal may have lost; empty if nothing
 * @param err null on success
 */
@Json
public record MembersAnswer(List<MemberDetails> members, @OmitEmpty String warning, @Nullable ErrorCode err) {

  public MembersAnswer {
    members = List.copyOf(members);
  }

  /** A response without a warning. */
  public MembersAnswer(List<MemberDetails> members, @Nullable ErrorCode err) {
    this(members, "", err);
  }
}
