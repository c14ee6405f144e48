package io.spike.nexus.log;

import io.spike.nexus.access.Access;
import io.spike.store.proposal.Mutation;
import io.spike.store.proposal.Outcome;
import java.time.Instant;
import java.util.List;
import java.util.concurrent.Callable;

/** Decides whether to admit a caller's write. A node's own writes, such as pruning, do not pass through it. */
@FunctionalInterface
public interface WriteGate {

  WriteGate OPEN = (_, submit) -> submit.call();

  /**
   * One attempt of an authorized write.
   *
   * @param access the request that causes it
   */
  record Write(Access access, LogWriter.Authorized authorized, String requestId, List<Mutation> mutations,
      Instant deadline) {}

  /** Returns the outcome of {@code submit}, or throws a {@link io.spike.nexus.call.Failure} without calling it. */
  Outcome pass(Write write, Callable<Outcome> submit) throws Exception;

  /** Throws a {@link io.spike.nexus.call.Failure} if callers must not depend on a cipher key yet. */
  default void admitEncryption(Instant deadline) throws Exception {}
}
