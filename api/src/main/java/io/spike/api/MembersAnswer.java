package io.spike.api;

import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Who votes on what the log holds, and who asks to.
 *
 * @param members those that vote first
 * @param err null when all is well
 */
@Json
public record MembersAnswer(List<MemberDetails> members, @Nullable ErrorCode err) {

  /** Copies the list. */
  public MembersAnswer {
    members = List.copyOf(members);
  }
}
