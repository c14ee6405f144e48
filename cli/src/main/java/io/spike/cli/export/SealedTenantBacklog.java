package io.spike.cli.export;

import io.spike.api.LogEntry;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.stream.Collectors;

/**
 * Tracks the log entries that an audit export must hold back, because their tenant is sealed and they cannot be
 * decrypted. From a tenant's first sealed entry on all of its entries wait, so that they stay in order and one sequence
 * number per tenant describes the backlog.
 */
final class SealedTenantBacklog {

  /** By tenant number, the first sequence number that is still to be sent. */
  private final SortedMap<Long, Long> pending;
  /** Pending tenants whose entries can be read again. They catch up together, in one pass over the log. */
  private final Set<Long> catchingUp = new HashSet<>();
  private final Map<Long, String> tenantNames = new HashMap<>();
  private final Consumer<String> notices;

  SealedTenantBacklog(Map<Long, Long> pending, Consumer<String> notices) {
    this.pending = new TreeMap<>(pending);
    this.notices = notices;
  }

  /** As {@link ExportCursor#pending}; a copy. */
  Map<Long, Long> pending() {
    return new TreeMap<>(pending);
  }

  /** Returns the new entries that can be sent now. */
  List<LogEntry> holdSealedEntries(List<LogEntry> page) {
    List<LogEntry> ready = new ArrayList<>();
    for (LogEntry entry : page) {
      if (pending.containsKey(entry.tenant()))
        continue;
      if (MissingDetailsCounter.isSealed(entry)) {
        hold(entry);
      } else {
        ready.add(entry);
      }
    }
    return ready;
  }

  /** Updates a tenant's state from the entries now readable at its pending sequence. */
  void recordProbe(long tenant, List<LogEntry> found) {
    found.stream().filter(entry -> entry.tenant() == tenant && MissingDetailsCounter.isSealed(entry)).findFirst()
        .ifPresentOrElse(this::hold, () -> catchingUp.add(tenant));
  }

  boolean isCatchingUp() {
    return !catchingUp.isEmpty();
  }

  /** The first sequence of the next page for {@link #catchUp}. */
  long catchUpFrom() {
    return catchingUp.stream().mapToLong(this::firstPendingSequence).min().orElseThrow();
  }

  /** Returns the pending entries that can now be sent, from an earlier page ending before {@code nextSequence}. */
  List<LogEntry> catchUp(List<LogEntry> page, long nextSequence) {
    List<LogEntry> ready = new ArrayList<>();
    for (LogEntry entry : page) {
      // The range may have held pending entries of any tenant.
      if (entry.removedEntries() > 0) {
        ready.add(entry);
        continue;
      }
      if (!catchingUp.contains(entry.tenant()) || entry.position().sequence() < firstPendingSequence(entry.tenant()))
        continue;
      if (MissingDetailsCounter.isSealed(entry)) {
        catchingUp.remove(entry.tenant());
        hold(entry);
      } else {
        ready.add(entry);
      }
    }
    catchingUp.forEach(tenant -> pending.merge(tenant, nextSequence, Math::max));
    return ready;
  }

  /** Drops the tenants that have nothing pending before {@code nextSequence}: they caught up, or a restore cut the log back. */
  void dropCaughtUpTenants(long nextSequence) {
    pending.values().removeIf(from -> from >= nextSequence);
    catchingUp.retainAll(pending.keySet());
    for (long tenant : List.copyOf(tenantNames.keySet())) {
      if (!pending.containsKey(tenant))
        notices.accept("all pending entries of " + tenantNames.remove(tenant) + " have been sent");
    }
  }

  /** Describes the pending entries; empty if there are none. */
  String summary() {
    return pending.entrySet().stream()
        .map(each -> "entries of " + tenantNames.getOrDefault(each.getKey(), "tenant number " + each.getKey())
            + " starting at sequence " + each.getValue() + " are pending until it is unsealed")
        .collect(Collectors.joining("; "));
  }

  private long firstPendingSequence(long tenant) {
    return pending.getOrDefault(tenant, Long.MAX_VALUE);
  }

  private void hold(LogEntry entry) {
    pending.put(entry.tenant(), entry.position().sequence());
    String name = MissingDetailsCounter.describeTenant(entry);
    if (tenantNames.put(entry.tenant(), name) == null)
      notices.accept(
          name + " is sealed: its entries starting at " + entry.position() + " will be sent after it is unsealed");
  }
}
