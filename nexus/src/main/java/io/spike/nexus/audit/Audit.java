package io.spike.nexus.audit;

import io.spike.nexus.access.Access;
import io.spike.nexus.access.DeniedException;
import java.time.Instant;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The one place where decisions become records.
 *
 * <p>An allowed write needs no record of its own: its entry names the caller and the rule. A denial is an entry by
 * itself, committed before the caller is answered; see {@link Denials} for what holds a flood of them back, and for
 * those of a node without keys. An answer that changes nothing is kept on this node's disk before it goes out, and is in the
 * log a moment later, where its operation is {@linkplain io.spike.nexus.access.Operation#recorded() recorded}. The
 * operational log never gets a path.
 */
public final class Audit {

  private static final Logger LOG = LoggerFactory.getLogger(Audit.class);

  private final Ledger denials;
  private final Responses answers;

  /** Where denials are recorded. */
  @FunctionalInterface
  public interface Ledger {
    /** Returns once the denial is on record or counted; throws when it cannot be. */
    void of(DeniedException denial, String request, Instant deadline) throws Exception;
  }

  /** Where answers are recorded. */
  @FunctionalInterface
  public interface Responses {
    /** Returns once it is on this node's disk, or there is no cluster yet that could keep it; throws when it cannot be. */
    void keep(Answer answer) throws Exception;
  }

  /** Records denials and answers there. */
  public Audit(Ledger denials, Responses answers) {
    this.denials = denials;
    this.answers = answers;
  }

  /** An access was allowed and is about to be carried out. */
  public void allowed(Access access, String requestId) {
    LOG.debug("allowed {} to {}, request {}", access.operation().word(), access.principal(), requestId);
  }

  /**
   * An access was denied. Returns once that is on record or counted; throws when it cannot be, and then the caller must
   * not be told that it was.
   *
   * @param request id of what was denied
   */
  public void denied(DeniedException denial, String request, Instant deadline) throws Exception {
    LOG.debug("{}", denial.getMessage());
    denials.of(denial, request, deadline);
  }

  /** Returns once the answer is sure to come into the log, if there is one; throws when it cannot, and then it must not be given. */
  public void answered(Answer answer) throws Exception {
    answers.keep(answer);
  }
}
