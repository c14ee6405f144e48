package io.spike.store.compaction;

import io.spike.store.cluster.FeatureLevel;
import io.spike.store.crypto.DecryptionException;
import io.spike.store.crypto.TenantKeys;
import io.spike.store.index.IndexedRecord;
import io.spike.store.index.SecretUseSummary;
import io.spike.store.index.Summary;
import io.spike.store.index.SummaryTable;
import io.spike.store.segment.CompactionStep;
import io.spike.store.segment.SegmentKeys;
import io.spike.store.segment.SummaryRow;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.function.BiFunction;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Adds the changed rows of the summary to a step. */
record SummaryWriter(CompactionContext context, Step step) {

  private static final Logger LOG = LoggerFactory.getLogger(SummaryWriter.class);

  void add(List<IndexedRecord> records) {
    update(records, (stored, added) -> Optional.of(stored.map(total -> total.plus(added)).orElse(added)));
  }

  /** Takes expired records out of the rows that newer records keep alive. */
  void subtract(List<IndexedRecord> records) {
    update(records, (stored, removed) -> stored
        .map(total -> total.without(removed.count(), removed.newestRecord().position().time())));
  }

  private void update(List<IndexedRecord> records,
      BiFunction<Optional<SecretUseSummary>, SecretUseSummary, Optional<SecretUseSummary>> combine) {
    // A leader of an earlier release would skip these rows when it erases a tenant or rotates its key.
    boolean keepsOtherUses = context.log().state().requireCluster().featureLevel() >= FeatureLevel.INCIDENTS;
    SummaryTable.summarize(records).forEach((name, change) -> {
      if (name.table() == SummaryTable.OTHER_USES && !keepsOtherUses) {
        return;
      }
      TenantKeys keys = step.keys(name.tenant());
      byte[] key = name.key(keys);
      combine.apply(context.catalog().row(key).map(SummaryRow::decode)
          .filter(row -> !row.isExpired(context.log().retention(name.tenant())))
          .flatMap(row -> decrypt(keys, key, row)), change)
          .ifPresent(total -> step.put(key, Summary.encrypt(keys, key, name.kind(), total).encode()));
    });
  }

  /** A damaged row must not stop compaction, or the disk would fill. */
  static Optional<SecretUseSummary> decrypt(TenantKeys keys, byte[] key, SummaryRow row) {
    try {
      return Optional.of(Summary.decrypt(keys, key, row));
    } catch (DecryptionException e) {
      LOG.error("cannot decrypt a row of the audit summary of tenant {}: {}", keys.tenant(), e.getMessage());
      return Optional.empty();
    }
  }

  @FunctionalInterface
  interface RowChange {
    void apply(Step step, byte[] key, SummaryRow row);
  }

  /** Passes all rows of a tenant to {@code change}, and submits the result in as many steps as it takes. */
  static void changeAll(CompactionContext context, CompactionStep kind, int tenant, RowChange change) throws Exception {
    Step step = new Step(context, kind);
    for (SummaryTable table : SummaryTable.values()) {
      byte[] prefix = SegmentKeys.summary(table.code(), tenant);
      byte[] from = fill(context, step, prefix, prefix, change);
      while (step.isFull()) {
        step.submit();
        step = new Step(context, kind);
        from = fill(context, step, prefix, from, change);
      }
    }
    step.submitUnlessEmpty();
  }

  /** Returns where to continue. */
  private static byte[] fill(CompactionContext context, Step step, byte[] prefix, byte[] from, RowChange change) {
    byte[][] next = {from};
    context.catalog().scan(prefix, from, (key, row) -> {
      change.apply(step, key, SummaryRow.decode(row));
      next[0] = Arrays.copyOf(key, key.length + 1);
      return !step.isFull();
    });
    return next[0];
  }
}
