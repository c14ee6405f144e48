package io.spike.store.index;

import io.spike.store.audit.AccessRecord;
import io.spike.store.audit.RetentionState;
import io.spike.store.crypto.TenantKeys;
import io.spike.store.segment.SegmentKeys;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.BiConsumer;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The kinds of summary row, and which records each row counts. Codes and names are part of the storage format. */
public enum SummaryTable {
  /** Reads by path, reader, login and version, and each tenant export. */
  USES('u'), IDENTITIES('i'),
  /** Requests that a policy version allowed. */
  GRANTS('g'), GAPS('x'), OVERFLOWS('o'), NODES('n'),
  /** Requests of {@link IndexedRecord#OTHER_USES}, by caller and key. Written from feature level 6. */
  OTHER_USES('a');

  private final byte code;

  SummaryTable(char code) {
    this.code = (byte) code;
  }

  public byte code() {
    return code;
  }

  /** Identifies a row before its names are blinded; {@code path} is that of a use or the ID of an identity, and otherwise empty. */
  public record RowName(SummaryTable table, int tenant, RetentionState.AuditKind kind, String path, String item) {

    public byte[] key(TenantKeys keys) {
      return SegmentKeys.summary(table.code, tenant, keys.blindSummaryName(table.code, path),
          keys.blindSummaryName(table.code, join(kind.code(), path, item)));
    }

    /** Omits the names. */
    @Override
    public String toString() {
      return "RowName[" + table + "]";
    }
  }

  /** Adds up records by the rows that count them. */
  public static Map<RowName, SecretUseSummary> summarize(List<IndexedRecord> records) {
    Map<RowName, SecretUseSummary> rows = new HashMap<>();
    for (IndexedRecord record : records) {
      AccessRecord access = record.access();
      RetentionState.AuditKind kind = access.outcome().equals(IndexedRecord.DENIED)
          ? RetentionState.AuditKind.DENIALS
          : RetentionState.AuditKind.ANSWERS;
      List<SecretUseSummary> uses = SecretUseSummary.of(record);
      BiConsumer<SummaryTable, String> count = (table, item) -> rows
          .merge(new RowName(table, record.tenant(), kind, "", item), uses.getFirst(), SecretUseSummary::plus);
      rows.merge(new RowName(IDENTITIES, record.tenant(), kind, access.actor(), record.credentialKind()),
          uses.getFirst(), SecretUseSummary::plus);
      if (!record.node().isEmpty()) {
        count.accept(NODES, record.node());
      }
      if (access.outcome().isEmpty() && record.isAllowedByPolicy()) {
        count.accept(GRANTS, join(record.policyOwner(), access.policy()));
      }
      if (access.operation().equals(IndexedRecord.GAP)) {
        count.accept(GAPS, access.path());
      } else if (access.operation().equals(IndexedRecord.OVERFLOW)) {
        count.accept(OVERFLOWS, join(access.actor(), access.presenter(), access.path(), access.policy()));
      }
      if (record.isOtherUse()) {
        // A login's path has its accessor, which would take a row for each secret ID.
        count.accept(OTHER_USES, join(access.operation(), access.operation().equals("login") ? "" : access.path(),
            access.actor(), access.presenter(), access.login()));
      }
      for (SecretUseSummary use : record.isSecretUse() ? uses : List.<SecretUseSummary>of()) {
        // What an export disclosed depends on its position.
        String item = join(access.operation(), use.identity(), use.tokenOwner(), access.login(),
            record.isExport() ? record.position().sequence() : access.version());
        rows.merge(new RowName(USES, record.tenant(), kind, access.path(), item), use, SecretUseSummary::plus);
      }
    }
    return rows;
  }

  /** Prefixes each field with its length, so that no text can pass for two fields. */
  private static String join(Object... fields) {
    return Stream.of(fields).map(Object::toString).map(text -> text.length() + ":" + text)
        .collect(Collectors.joining());
  }
}
