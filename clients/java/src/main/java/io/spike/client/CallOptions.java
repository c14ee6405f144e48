package io.spike.client;

import io.spike.api.AsOf;
import io.spike.api.Consistency;
import io.spike.api.Headers;
import io.spike.api.secret.Validation;
import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * Per-call options.
 *
 * @param requestId 1 to 128 printable ASCII characters; null to generate one per call. Reusing an ID marks a retry:
 *     within 20 minutes, a write takes effect only once
 * @param deadline the time limit for the call including retries, at most {@link #MAX_DEADLINE}; null for the client's
 *     default. A response that is still arriving at the deadline is read to its end
 * @param consistency the read consistency; ignored by writes
 * @param asOf the point in time to read; null for the current state. A write with this set is rejected as invalid
 * @param unlessManaged whether a write to a secret fails as a conflict if a rotation rule manages any of its keys
 */
public record CallOptions(@Nullable String requestId, @Nullable Duration deadline, Consistency consistency,
    @Nullable AsOf asOf, boolean unlessManaged) {

  /**
   * The maximum deadline. The cluster remembers a request ID for 20 minutes, so a write retried for longer could take
   * effect twice. The margin allows for clock skew and an attempt still in flight.
   */
  public static final Duration MAX_DEADLINE = Duration.ofMinutes(15);

  /** A generated request ID, the client's deadline, and linearizable reads of the current state. */
  public static final CallOptions DEFAULT = new CallOptions(null, null, Consistency.LINEARIZABLE, null);

  /** Throws {@link IllegalArgumentException} if the request ID or the deadline is invalid. */
  public CallOptions {
    String error = requestId == null ? null : Validation.requestId(requestId);
    if (error != null)
      throw new IllegalArgumentException(error);
    if (deadline != null)
      checkDeadline(deadline);
  }

  /** Creates options whose writes are not conditional on rotation rules. */
  public CallOptions(@Nullable String requestId, @Nullable Duration deadline, Consistency consistency,
      @Nullable AsOf asOf) {
    this(requestId, deadline, consistency, asOf, false);
  }

  static void checkDeadline(Duration deadline) {
    if (!deadline.isPositive())
      throw new IllegalArgumentException("the deadline must be positive");
    if (deadline.compareTo(MAX_DEADLINE) > 0) {
      throw new IllegalArgumentException("the deadline must be at most " + MAX_DEADLINE.toMinutes()
          + " minutes: a write retried for longer could be applied twice");
    }
  }

  /** The request headers that express these options. */
  Map<String, String> headers(String id) {
    Map<String, String> headers = new HashMap<>(Map.of(Headers.REQUEST_ID, id));
    if (asOf != null)
      headers.put(Headers.AS_OF, asOf.toString());
    if (!consistency.equals(Consistency.LINEARIZABLE))
      headers.put(Headers.CONSISTENCY, consistency.toString());
    if (unlessManaged)
      headers.put(Headers.UNLESS_MANAGED, "true");
    return headers;
  }

  /** Returns a copy with the given request ID. */
  public CallOptions withRequestId(String id) {
    return new CallOptions(id, deadline, consistency, asOf, unlessManaged);
  }

  /** Returns a copy with the given deadline. */
  public CallOptions withDeadline(Duration limit) {
    return new CallOptions(requestId, limit, consistency, asOf, unlessManaged);
  }

  /** Returns a copy with the given read consistency. */
  public CallOptions withConsistency(Consistency requested) {
    return new CallOptions(requestId, deadline, requested, asOf, unlessManaged);
  }

  /** Returns a copy that reads as of the given point in time; null for the current state. */
  public CallOptions withAsOf(@Nullable AsOf moment) {
    return new CallOptions(requestId, deadline, consistency, moment, unlessManaged);
  }

  /** Returns a copy whose writes fail if a rotation rule manages any key of the secret. */
  public CallOptions withUnlessManaged() {
    return new CallOptions(requestId, deadline, consistency, asOf, true);
  }
}
