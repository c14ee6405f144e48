package io.spike.store.index;

import static io.spike.store.proposal.ProtoFields.wrap;

import io.spike.store.audit.AccessRecord;
import io.spike.store.audit.RetentionState;
import io.spike.store.crypto.AuditEnvelope;
import io.spike.store.crypto.DecryptionException;
import io.spike.store.crypto.TenantKeys;
import io.spike.store.entry.BlindedName;
import io.spike.store.log.LogStore;
import io.spike.store.projection.UnsealedState;
import io.spike.store.proto.SummaryValue;
import io.spike.store.segment.SegmentCodec;
import io.spike.store.segment.SegmentKeys;
import io.spike.store.segment.SummaryRow;
import io.spike.store.tenant.TenantPath;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Reads the replicated summary of packed records, without expired rows and tenants whose keys are missing. For one query
 * on one thread.
 */
public final class Summary {

  private static final int SYSTEM = 0;

  private final LogStore log;
  private final UnsealedState unsealedState;
  private final Map<Integer, RetentionState> retention = new HashMap<>();
  private final Map<Grant, Long> grantTimes = new HashMap<>();
  private final Map<Integer, Long> expiryTimes = new HashMap<>();
  private long grantsRevision;
  private boolean hasPacked;

  private record Grant(int owner, String rule) {}

  /** Where a scan continues; {@code path} is the start of a blinded path. */
  record Cursor(int tenant, long path) {
    static final Cursor START = new Cursor(0, 0);
  }

  Summary(LogStore log, UnsealedState unsealedState) {
    this.log = log;
    this.unsealedState = unsealedState;
  }

  public static SummaryRow encrypt(TenantKeys keys, byte[] key, RetentionState.AuditKind kind,
      SecretUseSummary total) {
    IndexedRecord newest = total.newestRecord();
    return new SummaryRow(kind, newest.position().sequence(), AuditEnvelope.encrypt(keys, key,
        SummaryValue.newBuilder().setRecord(wrap(newest.access().encode())).setOrdinal(newest.position().ordinal())
            .setNode(newest.node()).setTargetTenant(newest.targetTenant()).setPolicyOwner(newest.policyOwner())
            .setCount(total.count()).setFirstTime(total.firstTime()).setByPresenter(total.byPresenter())
            .setKeptUntil(total.keptUntil()).build()
            .toByteArray()));
  }

  public static SecretUseSummary decrypt(TenantKeys keys, byte[] key, SummaryRow row) throws DecryptionException {
    SummaryValue value = SegmentCodec.parse(SummaryValue.parser(), AuditEnvelope.decrypt(keys, key, row.envelope()));
    AccessRecord access = AccessRecord.decode(value.getRecord().toByteArray());
    return new SecretUseSummary(
        new IndexedRecord(new IndexedRecord.Position(access.lastTime(), row.sequence(), value.getOrdinal()),
            keys.tenant(), value.getNode(), access, value.getTargetTenant(), value.getPolicyOwner(), ""),
        value.getCount(), value.getFirstTime(), value.getByPresenter(), value.getKeptUntil());
  }

  List<SecretUseSummary> all(SummaryTable table) {
    return read(SegmentKeys.summary(table.code()));
  }

  /** @param actor empty for all */
  List<SecretUseSummary> identities(int tenant, String actor) {
    byte table = SummaryTable.IDENTITIES.code();
    return actor.isEmpty()
        ? read(SegmentKeys.summary(table, tenant))
        : unsealedState.keys().of(tenant)
            .map(keys -> read(SegmentKeys.summary(table, tenant, keys.blindSummaryName(table, actor))))
            .orElse(List.of());
  }

  List<SecretUseSummary> identities(int tenant, BlindedName actor) {
    return read(SegmentKeys.summary(SummaryTable.IDENTITIES.code(), tenant, actor));
  }

  List<SecretUseSummary> usesOf(String path) {
    return usesOf(List.of(path), Integer.MAX_VALUE).getOrDefault(path, List.of());
  }

  /**
   * A request is recorded in the system tenant if its own lost its keys at that moment.
   *
   * @param maxUses a list that is longer than this may be incomplete
   */
  Map<String, List<SecretUseSummary>> usesOf(Collection<String> paths, int maxUses) {
    if (isEmpty()) {
      return Map.of();
    }
    byte table = SummaryTable.USES.code();
    List<byte[]> prefixes = paths.stream().distinct()
        .flatMap(
            path -> Stream.of(SYSTEM, unsealedState.tenants().number(TenantPath.tenantOfPrefix(path)).orElse(SYSTEM))
                .distinct().flatMap(tenant -> unsealedState.keys().of(tenant).stream())
                .map(keys -> SegmentKeys.summary(table, keys.tenant(), keys.blindSummaryName(table, path))))
        .toList();
    Map<String, List<SecretUseSummary>> uses = new HashMap<>();
    log.segments().scanEach(prefixes, (key, row) -> decode(key, row).map(use -> {
      List<SecretUseSummary> found = uses.computeIfAbsent(use.newestRecord().access().path(), _ -> new ArrayList<>());
      found.add(use);
      return found.size() <= maxUses;
    }).orElse(true));
    return uses;
  }

  boolean isEmpty() {
    // What is packed stays packed.
    hasPacked = hasPacked || log.storage().packedUpTo() != 0;
    return !hasPacked;
  }

  /** Visits the uses of whole paths until {@code limit} is reached, in one tenant or, for null, in all. */
  Optional<Cursor> scanUses(@Nullable Integer tenant, Cursor from, int limit, Consumer<SecretUseSummary> visitor) {
    byte table = SummaryTable.USES.code();
    List<Cursor> visited = new ArrayList<>();
    List<Cursor> next = new ArrayList<>(1);
    log.segments().scan(tenant == null ? SegmentKeys.summary(table) : SegmentKeys.summary(table, tenant),
        SegmentKeys.summary(table, tenant == null ? from.tenant : tenant, new BlindedName(from.path, 0)),
        (key, row) -> {
          ByteBuffer fields = SegmentKeys.fields(key).position(SegmentKeys.summary(table).length);
          Cursor at = new Cursor(fields.getInt(), fields.getLong());
          if (visited.size() >= limit && !at.equals(visited.getLast())) {
            next.add(at);
            return false;
          }
          decode(key, row).ifPresent(visitor);
          return visited.add(at);
        });
    return next.stream().findFirst();
  }

  /** Visits a whole table in one tenant or, for null, in all. */
  void forEach(SummaryTable table, @Nullable Integer tenant, Consumer<SecretUseSummary> visitor) {
    byte[] prefix = tenant == null ? SegmentKeys.summary(table.code()) : SegmentKeys.summary(table.code(), tenant);
    log.segments().scan(prefix, prefix, (key, row) -> {
      decode(key, row).ifPresent(visitor);
      return true;
    });
  }

  /** A policy of the system tenant allows requests in any tenant, so the whole table is read, once. */
  long lastGrantTime(int owner, String rule) {
    long revision = log.storage().packedUpTo();
    if (revision != grantsRevision) {
      grantsRevision = revision;
      all(SummaryTable.GRANTS).stream().map(SecretUseSummary::newestRecord).forEach(record -> grantTimes
          .merge(new Grant(record.policyOwner(), record.access().policy()), record.position().time(), Math::max));
    }
    return grantTimes.getOrDefault(new Grant(owner, rule), 0L);
  }

  /** The time up to which a tenant's packed reads have expired; 0 if none have. */
  long expiredUntil(int tenant) {
    return expiryTimes.computeIfAbsent(tenant, _ -> {
      long sequence = log.retention(tenant).summaryRemovedUpTo();
      return sequence == 0 || !log.storage().enabled() ? 0 : log.latestTimeOf(sequence);
    });
  }

  private List<SecretUseSummary> read(byte[] prefix) {
    List<SecretUseSummary> found = new ArrayList<>();
    log.segments().scan(prefix, prefix, (key, row) -> {
      decode(key, row).ifPresent(found::add);
      return true;
    });
    return found;
  }

  private Optional<SecretUseSummary> decode(byte[] key, byte[] stored) {
    int tenant = SegmentKeys.tenantOfSummary(key);
    SummaryRow row = SummaryRow.decode(stored);
    Optional<TenantKeys> keys = unsealedState.keys().of(tenant);
    try {
      return keys.isEmpty() || row.isExpired(retention.computeIfAbsent(tenant, log::retention))
          ? Optional.empty()
          : Optional.of(decrypt(keys.get(), key, row));
    } catch (DecryptionException e) {
      throw new IllegalStateException("cannot decrypt a row of the audit summary: " + e.getMessage(), e);
    }
  }
}
