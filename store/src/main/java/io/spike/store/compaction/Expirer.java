package io.spike.store.compaction;

import io.spike.store.audit.AuditEvent;
import io.spike.store.audit.RetentionState;
import io.spike.store.crypto.TenantKeys;
import io.spike.store.history.ArchiveUnavailableException;
import io.spike.store.history.AuditKeys;
import io.spike.store.history.BlockId;
import io.spike.store.history.Segment;
import io.spike.store.index.Summary;
import io.spike.store.index.SummaryTable;
import io.spike.store.log.LogStore;
import io.spike.store.proposal.ControlProposalBuilder;
import io.spike.store.proto.BlockInfo;
import io.spike.store.proto.SegmentInfo;
import io.spike.store.segment.CompactionStep;
import io.spike.store.segment.SegmentKeys;
import io.spike.store.segment.SummaryRow;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Removes packed records that are past their tenant's retention period. Each pass makes all nodes rewrite their files,
 * so one runs only twice per day of log time, and when a setting changes.
 */
final class Expirer {

  private static final Logger LOG = LoggerFactory.getLogger(Expirer.class);
  private static final long INTERVAL_NANOS = Duration.ofHours(12).toNanos();
  private static final int SYSTEM = 0;

  private record Category(int tenant, RetentionState.AuditKind kind) {}

  private final CompactionContext context;
  private final LogStore log;
  private Map<Integer, AuditEvent.RetentionChanged> lastSettings = Map.of();
  private long nextPassTime;
  private boolean archiveFailed;

  Expirer(CompactionContext context) {
    this.context = context;
    this.log = context.log();
  }

  void runIfDue(long now) throws Exception {
    Map<Integer, AuditEvent.RetentionChanged> settings = settings();
    if (now < nextPassTime && settings.equals(lastSettings)) {
      return;
    }
    if (!settings.isEmpty()) {
      markExpired(settings.keySet(), now);
      long end = settings.keySet().stream().map(log::retention)
          .mapToLong(each -> Math.max(each.accessRemovedUpTo(), each.denialsRemovedUpTo())).max().orElse(0);
      archiveFailed = false;
      for (SegmentInfo segment : context.catalog().segments(each -> each.getLast() <= end && !each.getExpired())) {
        deleteExpiredBlocks(segment.getFirst());
      }
      for (int tenant : settings.keySet()) {
        deleteExpiredSummary(tenant);
      }
    }
    if (log.storage().isPurgeDue()) {
      new Step(context, CompactionStep.PURGE).submit();
    }
    lastSettings = settings;
    // Old entries are packed once a checkpoint covers them, which may be just after log time has jumped.
    long oldestUnpacked = log.latestTimeOf(Math.min(log.storage().packedUpTo() + 1, log.state().sequence()));
    nextPassTime = Math.max(now + 1, oldestUnpacked + INTERVAL_NANOS);
  }

  /** Of the tenants that have keys, and have or had a retention period. */
  private Map<Integer, AuditEvent.RetentionChanged> settings() {
    Map<Integer, AuditEvent.RetentionChanged> settings = new TreeMap<>();
    for (int tenant : log.state().tenants().keySet()) {
      RetentionState retention = log.retention(tenant);
      if (retention.lastSequence() > 0 && context.hasKeys(tenant)) {
        settings.put(tenant,
            new AuditEvent.RetentionChanged(retention.accessDays(), retention.denialDays(), retention.keepsSummary()));
      }
    }
    return settings;
  }

  /** Writes a permanent RecordsRemoved entry, but only where there is something to remove. */
  private void markExpired(Set<Integer> tenants, long now) throws Exception {
    Map<Category, Long> oldestBlocks = oldestBlocks();
    Map<Integer, Long> endByDays = new HashMap<>();
    for (int tenant : tenants) {
      RetentionState retention = log.retention(tenant);
      for (RetentionState.AuditKind kind : RetentionState.AuditKind.values()) {
        long end = retention.days(kind) == 0
            ? 0
            : endByDays.computeIfAbsent(retention.days(kind),
                days -> context.catalog().packedUpToTime(now - Duration.ofDays(days).toNanos()));
        Category category = new Category(tenant, kind);
        if (end > retention.removedUpTo(kind) && (oldestBlocks.getOrDefault(category, Long.MAX_VALUE) <= end
            || (isSummaryExpiring(category) && hasSummaryUpTo(category, end)))) {
          context.submit(new ControlProposalBuilder(context.unsealed().get().keys().root(),
              AuditKeys.of(context.auditLog(), tenant), context.caller(),
              new AuditEvent.RecordsRemoved(kind, List.of(end)))
              .encrypt());
        }
      }
    }
  }

  /** The end of the oldest segment with such records. A segment's entries count as the system tenant's access records. */
  private Map<Category, Long> oldestBlocks() {
    Map<Category, Long> oldest = new HashMap<>();
    for (SegmentInfo segment : context.catalog().segments(each -> !each.getExpired())) {
      oldest.putIfAbsent(new Category(SYSTEM, RetentionState.AuditKind.ANSWERS), segment.getLast());
      context.catalog().blocks(segment.getFirst()).forEach(
          block -> retainingCategory(block).ifPresent(category -> oldest.putIfAbsent(category, segment.getLast())));
    }
    return oldest;
  }

  private static Optional<Category> category(BlockInfo block) {
    return BlockId.of(block).recordKind().map(kind -> new Category(block.getTenant(), kind));
  }

  /** The descriptors of a tenant's temporary entries keep their segment as long as its access records would. */
  private static Optional<Category> retainingCategory(BlockInfo block) {
    return category(block).or(() -> Optional.of(new Category(block.getTenant(), RetentionState.AuditKind.ANSWERS))
        .filter(_ -> block.getHasRecords()));
  }

  private boolean isSummaryExpiring(Category category) {
    return category.kind == RetentionState.AuditKind.DENIALS || !log.retention(category.tenant).keepsSummary();
  }

  /** Whether the summary counts a record that old, whose segment the size limit may have deleted. */
  private boolean hasSummaryUpTo(Category category, long end) {
    TenantKeys keys = AuditKeys.of(context.auditLog(), category.tenant);
    long time = log.latestTimeOf(end);
    boolean[] found = {false};
    // Every record counts in the row of its identity.
    byte[] prefix = SegmentKeys.summary(SummaryTable.IDENTITIES.code(), category.tenant);
    context.catalog().scan(prefix, prefix, (key, stored) -> {
      SummaryRow row = SummaryRow.decode(stored);
      found[0] = row.kind() == category.kind && (row.sequence() <= end
          || SummaryWriter.decrypt(keys, key, row).filter(total -> total.firstTime() <= time).isPresent());
      return !found[0];
    });
    return found[0];
  }

  private void deleteExpiredBlocks(long first) throws Exception {
    Step step = new Step(context, CompactionStep.EXPIRE);
    SegmentInfo info = context.catalog().segment(first).orElseThrow();
    step.range(first, info.getLast());
    Segment segment = context.auditLog().open(info).includingExpired();
    List<BlockInfo> expired = segment.blocks().stream()
        .filter(block -> !block.getKey().isEmpty() && context.hasKeys(block.getTenant()) && category(block)
            .filter(category -> log.retention(category.tenant).removedUpTo(category.kind) >= info.getLast())
            .isPresent())
        .toList();
    List<BlockInfo> kept = segment.blocks().stream().filter(Predicate.not(Set.copyOf(expired)::contains)).toList();
    subtractFromSummary(step, segment, expired);
    if (log.retention(SYSTEM).accessRemovedUpTo() >= info.getLast()
        && kept.stream().allMatch(block -> category(block).isEmpty() && !block.getKey().isEmpty()
            && (!block.getHasRecords() || log.retention(block.getTenant()).accessRemovedUpTo() >= info.getLast()))) {
      step.deleteLocalCopy(first);
      step.delete(SegmentKeys.blockTable(first));
      if (info.hasArchived()) {
        step.put(SegmentKeys.info(first), info.toBuilder().setExpired(true).clearArchiveKey().build().toByteArray());
      } else {
        step.delete(SegmentKeys.info(first));
      }
    } else if (!expired.isEmpty()) {
      expired.forEach(block -> step.deleteBlock(first, block));
      step.putBlocks(first, kept);
    }
    step.submitUnlessEmpty();
  }

  private void subtractFromSummary(Step step, Segment segment, List<BlockInfo> expired) {
    if (archiveFailed && segment.info().hasArchived()) {
      return;
    }
    try {
      new SummaryWriter(context, step).subtract(context.newExtractor().extract(segment, expired.stream()
          .filter(block -> isSummaryExpiring(category(block).orElseThrow())).map(BlockId::of)
          .collect(Collectors.toSet())));
    } catch (ArchiveUnavailableException e) {
      archiveFailed = true;
      LOG.warn("archived records expire, but stay in the read counts of active readers: {}", e.getMessage());
    }
  }

  private void deleteExpiredSummary(int tenant) throws Exception {
    RetentionState retention = log.retention(tenant);
    Map<Long, Long> times = new HashMap<>();
    SummaryWriter.changeAll(context, CompactionStep.EXPIRE, tenant, (step, key, row) -> {
      long removedUpTo = retention.summaryRemovedUpTo(row.kind());
      if (row.isExpired(retention)) {
        step.delete(key);
      } else if (removedUpTo > 0 && (archiveFailed || log.storage().trimmedUpTo() > 0)) {
        // Records that could not be subtracted must not leave the time of the first one behind.
        long time = times.computeIfAbsent(removedUpTo, log::latestTimeOf);
        SummaryWriter.decrypt(step.keys(tenant), key, row).filter(total -> !total.without(0, time).equals(total))
            .ifPresent(
                total -> step.put(key,
                    Summary.encrypt(step.keys(tenant), key, row.kind(), total.without(0, time)).encode()));
      }
    });
  }
}
