package io.spike.nexus.audit;

import io.spike.nexus.access.Access;
import io.spike.nexus.access.DeniedException;
import java.time.Instant;
import java.util.List;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Turns authorization decisions into audit records.
 *
 * <p>An allowed write needs no separate record, because its entry in the replicated log names the caller and the rule.
 * A denial is its own entry, committed before the response; see {@link DenialRecorder} for flood control and sealed
 * nodes. A read of a {@linkplain io.spike.nexus.access.Operation#isRecorded() recorded} operation is journaled to this
 * node's disk before the response is sent, and reaches the log shortly afterwards. Paths never appear in the
 * operational log.
 */
public final class Audit {

  private static final Logger LOG = LoggerFactory.getLogger(Audit.class);

  private final DenialLog denials;
  private final AccessLog accessLog;

  /** Where denials are recorded. */
  @FunctionalInterface
  public interface DenialLog {
    /** Returns once the denial is recorded or counted; throws if it cannot be. */
    void record(DeniedException denial, String requestId, Instant deadline) throws Exception;
  }

  /** Where access records are kept. */
  @FunctionalInterface
  public interface AccessLog {
    /**
     * Returns once the records of one response are on this node's disk, or at once if the cluster is not initialized;
     * throws if they cannot be stored.
     */
    void append(List<AccessEvent> events) throws Exception;
  }

  public Audit(DenialLog denials, AccessLog accessLog) {
    this.denials = denials;
    this.accessLog = accessLog;
  }

  /** An access was allowed and is about to be carried out. */
  public void allowed(Access access, String requestId) {
    LOG.debug("allowed {} to {}, request {}", access.operation().auditName(), access.principal(), requestId);
  }

  /**
   * Records a denial. Returns once it is recorded or counted. If this throws, the denial must not be reported to the
   * caller.
   *
   * @param requestId the ID of the denied request
   */
  public void denied(DeniedException denial, String requestId, Instant deadline) throws Exception {
    LOG.debug("{}", denial.getMessage());
    denials.record(denial, requestId, deadline);
  }

  /**
   * Returns once the access records are certain to reach the log, if there is one. If this throws, the response must not
   * be sent.
   */
  public void recordAccess(List<AccessEvent> events) throws Exception {
    accessLog.append(events);
  }
}
