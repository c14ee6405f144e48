package io.spike.nexus.audit;

import io.spike.store.index.DenialOverflows;
import io.spike.store.proposal.Caller;
import java.time.Duration;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Counts each caller's denials in the current second and aggregates those above the limit. Only identical denials are
 * aggregated with their details. Beyond the limits below, denials go into overflow records, which keep only the fields
 * that all their denials share. Thread-safe, bounded.
 */
final class DenialAggregator {

  /** How many denials per caller and second are recorded individually. */
  static final int MAX_INDIVIDUAL = 10;
  /** How many callers are tracked separately; {@link DenialOverflows#ANY_CALLER} quotes this number. */
  static final int MAX_CALLERS = 1000;
  /** Distinct aggregates of one caller between two flushes. */
  static final int MAX_AGGREGATES = 20;
  /** Tenants that get their own overflow record of one caller between two flushes. */
  static final int MAX_TENANTS = 10;
  /** With this many records pending, a caller gets only two more: the overflow records without a path. */
  static final int MAX_PENDING = 4000;

  private static final long SECOND = Duration.ofSeconds(1).toNanos();

  private final Caller untrackedCallers;
  private final Map<CallerKey, CallerWindow> windows = new HashMap<>();
  private int pendingRecords;

  /**
   * Each presenter of a token counts as a caller of its own, so that overflow records can name it. A login does not,
   * because an issuer can supply any number of subjects for one SPIFFE ID; overflow records therefore have no login.
   */
  private record CallerKey(String actor, String presenter) {

    static CallerKey of(Caller caller) {
      return new CallerKey(caller.spiffeId(), caller.presenter());
    }
  }

  private static final class CallerWindow {
    private long startNanos;
    private int individualCount;
    private final Map<Denial.Key, Denial> aggregates = new LinkedHashMap<>();
    private final Map<Denial.Key, Denial> tenantOverflows = new LinkedHashMap<>();
    private final Map<Denial.Key, Denial> pathlessOverflows = new LinkedHashMap<>();

    /** Also true if the clock was set back, which would otherwise extend the window by the length of the step. */
    boolean isExpired(long now) {
      return Math.abs(now - startNanos) >= SECOND;
    }

    Stream<Denial> aggregates() {
      return Stream.of(aggregates, tenantOverflows, pathlessOverflows).flatMap(records -> records.values().stream());
    }
  }

  /** {@code nodeSpiffeId} stands for callers beyond {@link #MAX_CALLERS}. */
  DenialAggregator(String nodeSpiffeId) {
    this.untrackedCallers = new Caller(nodeSpiffeId, DenialOverflows.ANY_CALLER, "");
  }

  /** Returns true if the denial must be recorded individually; otherwise aggregates it. */
  synchronized boolean admit(Denial denial) {
    CallerWindow window = window(denial);
    if (window != null) {
      if (window.isExpired(denial.lastTimeNanos())) {
        window.startNanos = denial.lastTimeNanos();
        window.individualCount = 0;
      }
      if (window.individualCount < MAX_INDIVIDUAL) {
        window.individualCount++;
        return true;
      }
    }
    aggregate(denial);
    return false;
  }

  /** Null if there is no room for another caller. */
  private @Nullable CallerWindow window(Denial denial) {
    CallerKey caller = CallerKey.of(denial.caller());
    return windows.size() < MAX_CALLERS
        ? windows.computeIfAbsent(caller, _ -> new CallerWindow())
        : windows.get(caller);
  }

  private void aggregate(Denial denial) {
    CallerWindow window = denial.caller().equals(untrackedCallers) ? null : window(denial);
    if (window == null) {
      add(windows.computeIfAbsent(CallerKey.of(untrackedCallers), _ -> new CallerWindow()).pathlessOverflows,
          denial.toOverflow(untrackedCallers, ""));
    } else if (denial.isOverflow() || !tryAdd(window.aggregates, denial, MAX_AGGREGATES)) {
      addToOverflow(window, denial);
    }
  }

  /** Per tenant while there is room, so that the tenant's auditor sees the count and other tenants' results stay complete. */
  private void addToOverflow(CallerWindow window, Denial denial) {
    String tenantPrefix = denial.tenantPathPrefix();
    if (tenantPrefix.isEmpty()) {
      // An overflow record that is put back keeps its kind.
      add(window.pathlessOverflows,
          denial.isOverflow() ? denial : denial.toOverflow(caller(denial, DenialOverflows.OUTSIDE_TENANTS), ""));
    } else if (!tryAdd(window.tenantOverflows,
        denial.toOverflow(caller(denial, DenialOverflows.IN_TENANT), tenantPrefix), MAX_TENANTS)) {
      add(window.pathlessOverflows, denial.toOverflow(caller(denial, DenialOverflows.ANY_TENANT), ""));
    }
  }

  private static Caller caller(Denial denial, String reason) {
    return new Caller(denial.caller().spiffeId(), reason, "", denial.caller().presenter());
  }

  private boolean tryAdd(Map<Denial.Key, Denial> records, Denial denial, int max) {
    boolean fits = records.containsKey(denial.key()) || (records.size() < max && pendingRecords < MAX_PENDING);
    if (fits) {
      add(records, denial);
    }
    return fits;
  }

  private void add(Map<Denial.Key, Denial> records, Denial denial) {
    pendingRecords += records.containsKey(denial.key()) ? 0 : 1;
    records.merge(denial.key(), denial, Denial::merge);
  }

  /** The aggregates so far, without resetting them. */
  synchronized List<Denial> aggregates() {
    return windows.values().stream().flatMap(CallerWindow::aggregates).toList();
  }

  /** Returns and resets the aggregates; forgets callers with no denial in the last second. */
  synchronized List<Denial> drainAggregates(long now) {
    List<Denial> records = aggregates();
    windows.values().removeIf(window -> window.aggregates().findAny().isEmpty() && window.isExpired(now));
    for (CallerWindow window : windows.values()) {
      window.aggregates.clear();
      window.tenantOverflows.clear();
      window.pathlessOverflows.clear();
    }
    pendingRecords = 0;
    return records;
  }

  /**
   * Writes all aggregates. Once {@code write} returns false, that one and the rest are kept for the next flush.
   *
   * @return whether all were written
   */
  boolean flush(long now, Predicate<Denial> write) {
    boolean succeeded = true;
    for (Denial aggregate : drainAggregates(now)) {
      succeeded = succeeded && write.test(aggregate);
      if (!succeeded) {
        putBack(aggregate);
      }
    }
    return succeeded;
  }

  /** Keeps an aggregate or single denial that could not be written, for the next flush. */
  synchronized void putBack(Denial unwritten) {
    aggregate(unwritten);
  }
}
