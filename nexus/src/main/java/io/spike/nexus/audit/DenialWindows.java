package io.spike.nexus.audit;

import io.spike.store.index.Overflows;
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
final class DenialWindows {

  /** How many denials per caller and second are recorded individually. */
  static final int MAX_INDIVIDUAL = 10;
  /** How many callers are tracked separately; {@link Overflows#ANY_CALLER} quotes this number. */
  static final int MAX_CALLERS = 1000;
  /** Distinct aggregates of one caller between two flushes. */
  static final int MAX_AGGREGATES = 20;
  /** Tenants that get their own overflow record of one caller between two flushes. */
  static final int MAX_TENANTS = 10;
  /** With this many records pending, a caller gets only two more: the overflow records without a path. */
  static final int MAX_PENDING = 4000;

  private static final long SECOND = Duration.ofSeconds(1).toNanos();

  private final Caller others;
  private final Map<Source, Window> windows = new HashMap<>();
  private int pending;

  /**
   * Each presenter of a token counts as a caller of its own, so that overflow records can name it. A login does not,
   * because an issuer can supply any number of subjects for one SPIFFE ID; overflow records therefore have no login.
   */
  private record Source(String actor, String presenter) {

    static Source of(Caller caller) {
      return new Source(caller.spiffeId(), caller.presenter());
    }
  }

  private static final class Window {
    private long begin;
    private int recorded;
    private final Map<Denial.Key, Denial> aggregates = new LinkedHashMap<>();
    private final Map<Denial.Key, Denial> overflows = new LinkedHashMap<>();
    private final Map<Denial.Key, Denial> pathless = new LinkedHashMap<>();

    /** Also true if the clock was set back, which would otherwise extend the window by the length of the step. */
    boolean isExpired(long now) {
      return Math.abs(now - begin) >= SECOND;
    }

    Stream<Denial> aggregates() {
      return Stream.of(aggregates, overflows, pathless).flatMap(folds -> folds.values().stream());
    }
  }

  /** {@code nodeSpiffeId} stands for callers beyond {@link #MAX_CALLERS}. */
  DenialWindows(String self) {
    this.others = new Caller(self, Overflows.ANY_CALLER, "");
  }

  /** Returns true if the denial must be recorded individually; otherwise aggregates it. */
  synchronized boolean admit(Denial denial) {
    Window window = window(denial);
    if (window != null) {
      if (window.isExpired(denial.last())) {
        window.begin = denial.last();
        window.recorded = 0;
      }
      if (window.recorded < MAX_INDIVIDUAL) {
        window.recorded++;
        return true;
      }
    }
    aggregate(denial);
    return false;
  }

  /** Null if there is no room for another caller. */
  private @Nullable Window window(Denial denial) {
    Source caller = Source.of(denial.caller());
    return windows.size() < MAX_CALLERS ? windows.computeIfAbsent(caller, _ -> new Window()) : windows.get(caller);
  }

  private void aggregate(Denial denial) {
    Window window = denial.caller().equals(others) ? null : window(denial);
    if (window == null) {
      add(windows.computeIfAbsent(Source.of(others), _ -> new Window()).pathless, denial.overflow(others, ""));
    } else if (denial.isOverflow() || !tryAdd(window.aggregates, denial, MAX_AGGREGATES)) {
      overflow(window, denial);
    }
  }

  /** Per tenant while there is room, so that the tenant's auditor sees the count and other tenants' results stay complete. */
  private void overflow(Window window, Denial denial) {
    String root = denial.tenantRoot();
    if (root.isEmpty()) {
      // An overflow record that is put back keeps its kind.
      add(window.pathless,
          denial.isOverflow() ? denial : denial.overflow(caller(denial, Overflows.OUTSIDE_TENANTS), ""));
    } else if (!tryAdd(window.overflows, denial.overflow(caller(denial, Overflows.IN_TENANT), root), MAX_TENANTS)) {
      add(window.pathless, denial.overflow(caller(denial, Overflows.ANY_TENANT), ""));
    }
  }

  private static Caller caller(Denial denial, String reason) {
    return new Caller(denial.caller().spiffeId(), reason, "", denial.caller().presenter());
  }

  private boolean tryAdd(Map<Denial.Key, Denial> folds, Denial denial, int max) {
    boolean fits = folds.containsKey(denial.key()) || (folds.size() < max && pending < MAX_PENDING);
    if (fits) {
      add(folds, denial);
    }
    return fits;
  }

  private void add(Map<Denial.Key, Denial> folds, Denial denial) {
    pending += folds.containsKey(denial.key()) ? 0 : 1;
    folds.merge(denial.key(), denial, Denial::merge);
  }

  /** The aggregates so far, without resetting them. */
  synchronized List<Denial> aggregates() {
    return windows.values().stream().flatMap(Window::aggregates).toList();
  }

  /** Returns and resets the aggregates; forgets callers with no denial in the last second. */
  synchronized List<Denial> takeAggregates(long now) {
    List<Denial> folds = aggregates();
    windows.values().removeIf(window -> window.aggregates().findAny().isEmpty() && window.isExpired(now));
    for (Window window : windows.values()) {
      window.aggregates.clear();
      window.overflows.clear();
      window.pathless.clear();
    }
    pending = 0;
    return folds;
  }

  /**
   * Writes all aggregates. Once {@code write} returns false, that one and the rest are kept for the next flush.
   *
   * @return whether all were written
   */
  boolean flush(long now, Predicate<Denial> write) {
    boolean succeeded = true;
    for (Denial aggregate : takeAggregates(now)) {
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
