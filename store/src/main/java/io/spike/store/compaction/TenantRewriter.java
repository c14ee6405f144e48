package io.spike.store.compaction;

import static io.spike.store.proposal.ProtoFields.wrap;

import io.spike.store.crypto.AuditEnvelope;
import io.spike.store.crypto.Crypto;
import io.spike.store.crypto.DecryptionException;
import io.spike.store.crypto.TenantKeys;
import io.spike.store.proto.BlockInfo;
import io.spike.store.proto.SegmentInfo;
import io.spike.store.segment.CompactionStep;
import io.spike.store.segment.SegmentKeys;
import io.spike.store.segment.SummaryRow;
import io.spike.store.tenant.Tenant;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Brings compacted data in line with a tenant's unsealing, key rotation or erasure. The retirement of the old key and the
 * erasure certificate wait for it.
 */
record TenantRewriter(CompactionContext context) {

  private static final Logger LOG = LoggerFactory.getLogger(TenantRewriter.class);

  /** Sections cannot be rewritten in place, so those from before a rotation or erasure are packed first. */
  long mustPackUpTo() {
    return dueTenants().mapToLong(TenantRewriter::changedAt).max().orElse(0);
  }

  private Stream<Tenant> dueTenants() {
    return context.log().state().tenants().values().stream()
        .filter(tenant -> isErased(tenant)
            ? tenant.lifecycle().clearedUpTo() < tenant.lifecycle().erasureSequence()
            : tenant.keyEpoch() > 1)
        .filter(tenant -> context.catalog().hasDataUnder(tenant.number(), oldestAllowedEpoch(tenant) - 1))
        // Last, because it unwraps the tenant's keys.
        .filter(tenant -> isErased(tenant) || context.hasKeys(tenant.number()));
  }

  private static boolean isErased(Tenant tenant) {
    return tenant.state() == Tenant.State.ERASED;
  }

  private static int oldestAllowedEpoch(Tenant tenant) {
    return tenant.keyEpoch() + (isErased(tenant) ? 1 : 0);
  }

  private static long changedAt(Tenant tenant) {
    return isErased(tenant) ? tenant.lifecycle().erasureSequence() : tenant.rotationSequence();
  }

  void repackUnsealedTenants(Packer packer) throws Exception {
    for (Map.Entry<Integer, List<Long>> each : context.catalog().unsummarized().entrySet()) {
      if (context.hasKeys(each.getKey()) || context.isErased(each.getKey())) {
        for (long segment : each.getValue()) {
          packer.repack(segment, each.getKey());
        }
      }
    }
  }

  void run() throws Exception {
    long packedUpTo = context.log().storage().packedUpTo();
    Set<Integer> unsummarized = context.catalog().unsummarized().keySet();
    Map<Integer, Tenant> due = dueTenants()
        .filter(tenant -> changedAt(tenant) <= packedUpTo && !unsummarized.contains(tenant.number()))
        .collect(Collectors.toMap(Tenant::number, tenant -> tenant));
    if (due.isEmpty()) {
      return;
    }
    rewriteBlocks(due);
    for (Tenant tenant : due.values()) {
      SummaryWriter.changeAll(context, CompactionStep.REWRITE, tenant.number(), (step, key, row) -> {
        if (isErased(tenant)) {
          step.delete(key);
        } else {
          reencrypt(step.keys(tenant.number()), key, row.envelope())
              .ifPresent(envelope -> step.put(key, new SummaryRow(row.kind(), row.sequence(), envelope).encode()));
        }
      });
      Step done = new Step(context, CompactionStep.REWRITE);
      done.put(SegmentKeys.oldestEpoch(tenant.number()),
          ByteBuffer.allocate(4).putInt(oldestAllowedEpoch(tenant)).array());
      done.submit();
    }
  }

  private void rewriteBlocks(Map<Integer, Tenant> due) throws Exception {
    Step step = new Step(context, CompactionStep.REWRITE);
    for (SegmentInfo segment : context.catalog().segments(_ -> true)) {
      List<BlockInfo> before = context.catalog().blocks(segment.getFirst());
      List<BlockInfo> after = new ArrayList<>();
      for (BlockInfo block : before) {
        Tenant tenant = due.get(block.getTenant());
        if (tenant == null) {
          after.add(block);
        } else if (isErased(tenant)) {
          step.deleteBlock(segment.getFirst(), block);
        } else {
          after.add(reencrypt(step.keys(tenant.number()), SegmentKeys.block(segment.getFirst(), block),
              block.getKey().toByteArray()).map(key -> block.toBuilder().setKey(wrap(key)).build()).orElse(block));
        }
      }
      if (!after.equals(before)) {
        step.putBlocks(segment.getFirst(), after);
      }
      if (step.isFull()) {
        step.submit();
        step = new Step(context, CompactionStep.REWRITE);
      }
    }
    step.submitUnlessEmpty();
  }

  /** Empty if the envelope uses the current key, or is damaged and so has no use for the old one. */
  private static Optional<byte[]> reencrypt(TenantKeys keys, byte[] rowKey, byte[] envelope) {
    if (AuditEnvelope.epoch(envelope) == keys.epoch()) {
      return Optional.empty();
    }
    try {
      byte[] content = AuditEnvelope.decrypt(keys, rowKey, envelope);
      try {
        return Optional.of(AuditEnvelope.encrypt(keys, rowKey, content));
      } finally {
        Crypto.wipe(content);
      }
    } catch (DecryptionException e) {
      LOG.error("cannot re-encrypt audit data of tenant {}: {}", keys.tenant(), e.getMessage());
      return Optional.empty();
    }
  }
}
