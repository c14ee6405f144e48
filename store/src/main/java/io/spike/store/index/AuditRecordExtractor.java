package io.spike.store.index;

import io.spike.api.audit.AuditTarget;
import io.spike.store.audit.AccessFrame;
import io.spike.store.audit.AccessRecord;
import io.spike.store.audit.AuditEvent;
import io.spike.store.crypto.DecryptionException;
import io.spike.store.entry.Event;
import io.spike.store.entry.Header;
import io.spike.store.entry.Subject;
import io.spike.store.history.AuditKeys;
import io.spike.store.history.AuditLog;
import io.spike.store.history.AuditLogReader;
import io.spike.store.history.BlockId;
import io.spike.store.history.LoggedEntry;
import io.spike.store.history.Segment;
import io.spike.store.metadata.MetadataEvent;
import io.spike.store.metadata.RecordKind;
import io.spike.store.projection.DecryptedDescriptor;
import io.spike.store.projection.UnsealedState;
import io.spike.store.secret.SecretEvent;
import io.spike.store.segment.Section;
import io.spike.store.tenant.TenantEvent;
import io.spike.store.tenant.TenantPath;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.ToIntFunction;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Decrypts a log entry and extracts its audit records. Not thread-safe. */
public final class AuditRecordExtractor {

  private static final Logger LOG = LoggerFactory.getLogger(AuditRecordExtractor.class);
  private static final int SYSTEM = 0;

  private final AuditLog log;
  private final AuditLogReader reader;
  private final UnsealedState unsealedState;
  private final ToIntFunction<IndexedRecord> policyOwners;

  public AuditRecordExtractor(AuditLog log, UnsealedState unsealedState, AuditIndex.PolicyOwners owners) {
    this.log = log;
    this.reader = log.newReader();
    this.policyOwners = owners.resolver();
    this.unsealedState = unsealedState;
  }

  /** The block that has a tenant's records of this entry, once it is packed. */
  public static BlockId blockOf(LoggedEntry entry, int tenant) {
    return entry.section(tenant).isPresent() ? BlockId.ofRecords(tenant) : BlockId.ofDescriptor(entry.header());
  }

  /** The records in the selected blocks of a segment. */
  public List<IndexedRecord> extract(Segment segment, Set<BlockId> blocks) {
    List<IndexedRecord> records = new ArrayList<>();
    for (LoggedEntry entry : blocks.isEmpty() ? List.<LoggedEntry>of() : segment.entries().values()) {
      entry.tenants().stream().filter(tenant -> blocks.contains(blockOf(entry, tenant)))
          .forEach(tenant -> records.addAll(extract(entry, tenant)));
    }
    return records;
  }

  /**
   * The records of one of the entry's tenants by ordinal, with gap records for those that are missing or damaged. Empty
   * if the entry has no actor or its records were removed.
   *
   * @throws SealedException if this node does not have the tenant's keys
   */
  public List<IndexedRecord> extract(LoggedEntry entry, int tenant) {
    Header header = entry.header();
    if (header.kind().subject() == Subject.LOG || header.kind().subject() == Subject.NODE) {
      return List.of();
    }
    int firstOrdinal = entry.tenants().indexOf(tenant) * Section.ORDINALS;
    try {
      Optional<Section> section = entry.section(tenant);
      List<IndexedRecord> records = section.isPresent()
          ? accessRecords(entry, section.get(), firstOrdinal)
          : entry.decryptDescriptor().map(each -> fromDescriptor(header, entry.entry().event(), each)).stream()
              .toList();
      return records.stream()
          .map(record -> record.isAllowedByPolicy() ? record.withPolicyOwner(policyOwners.applyAsInt(record)) : record)
          .toList();
    } catch (DecryptionException e) {
      // Missing keys do not mean that the entry is damaged.
      AuditKeys.of(log, tenant);
      LOG.warn("cannot read the audit records of entry {}: {}", header.sequence(), e.getMessage());
      return List.of(gap(header, firstOrdinal, tenant, "", "entry " + header.sequence() + " cannot be decrypted", 1));
    }
  }

  private List<IndexedRecord> accessRecords(LoggedEntry entry, Section section, int firstOrdinal)
      throws DecryptionException {
    int tenant = section.tenant();
    String node = entry.node();
    List<byte[]> encoded = entry.decryptFrame(tenant).map(AccessFrame::records).orElse(List.of());
    List<IndexedRecord> records = new ArrayList<>(encoded.size());
    for (int i = 0; i < encoded.size(); i++) {
      // An empty record is counted by an earlier one.
      if (encoded.get(i).length > 0) {
        AccessRecord record = AccessRecord.decode(encoded.get(i));
        records.add(new IndexedRecord(
            new IndexedRecord.Position(record.lastTime(), entry.header().sequence(), firstOrdinal + i), tenant, node,
            record, targetTenantOfAccess(tenant, record), tenant, ""));
      }
    }
    long missing = reader.missingBefore(entry, tenant);
    if (missing > 0) {
      records
          .add(gap(entry.header(), firstOrdinal + Math.toIntExact(section.last() - section.first() + 1), tenant, node,
              "answers " + (section.first() - missing) + " to " + (section.first() - 1) + " of " + node, missing));
    }
    return records;
  }

  private static IndexedRecord gap(Header header, int ordinal, int tenant, String node, String text, long count) {
    return new IndexedRecord(new IndexedRecord.Position(header.logTime(), header.sequence(), ordinal), tenant, node,
        new AccessRecord("", IndexedRecord.GAP, text, "", "", "", header.logTime(), IndexedRecord.MISSING, 0,
            (int) Math.min(Integer.MAX_VALUE, count), header.logTime()));
  }

  private IndexedRecord fromDescriptor(Header header, Event event, DecryptedDescriptor descriptor) {
    AuditEvent.AccessDenied denied = event instanceof AuditEvent.AccessDenied denial ? denial : null;
    long last = denied == null ? header.logTime() : denied.last();
    // A single request is stored with one time.
    long first = denied == null || denied.count() == 1 ? last : denied.first();
    AccessRecord access = new AccessRecord(descriptor.actor(),
        denied == null ? OperationNames.of(event, descriptor.path()) : descriptor.operation(),
        path(header, denied != null, descriptor.path()), descriptor.policy(), descriptor.clientAddress(),
        denied == null ? "" : descriptor.reason(),
        first,
        denied == null ? "" : IndexedRecord.DENIED, header.version(), denied == null ? 1 : denied.count(), last,
        descriptor.presenter(), descriptor.login());
    return new IndexedRecord(new IndexedRecord.Position(last, header.sequence(), 0), header.tenant(),
        denied == null ? "" : denied.node(), access, targetTenant(header, event, access), header.tenant(),
        recordKind(event, descriptor.path(), descriptor.reason()));
  }

  /** The name of the tenant that a record of the system tenant is about; empty if none. */
  private static String targetTenant(Header header, Event event, AccessRecord access) {
    if (event instanceof TenantEvent) {
      return TenantPath.NAME.matcher(access.path()).matches() ? access.path() : "";
    }
    if (event instanceof MetadataEvent) {
      // The system tenant stores the tokens of all tenants.
      return targetTenantOfAccess(header.tenant(), access);
    }
    return event instanceof AuditEvent.AccessDenied && header.tenant() == SYSTEM
        ? AuditTarget.ofDenial(access.path())
        : "";
  }

  private static String targetTenantOfAccess(int tenant, AccessRecord access) {
    return tenant == SYSTEM
        ? AuditTarget.ofAccess(access.actor(), access.login(), access.policy(), access.operation(), access.path())
        : "";
  }

  /** What an entry stores, where its entry kind does not show that; otherwise empty. */
  public static String recordKind(Event event, String path, String reason) {
    // A tenant import gives its source as the reason. Release 0.2.0 did so only for secret versions.
    if (event instanceof SecretEvent.SecretImported
        || (event instanceof TenantEvent.TenantChanged changed && changed.changes().values().isEmpty())) {
      return reason.isEmpty() ? "" : IndexedRecord.TENANT_MOVE;
    }
    return event.kind().subject() == Subject.NOTE ? RecordKind.of(path).map(RecordKind::label).orElse("") : "";
  }

  private String path(Header header, boolean denied, String recordedPath) {
    Optional<String> relativePath = switch (header.kind().subject()) {
      case SECRET, SCOPE -> Optional.of(recordedPath);
      case NOTE -> RecordKind.of(recordedPath).flatMap(kind -> kind.auditPath(recordedPath));
      default -> denied ? Optional.of(recordedPath) : Optional.empty();
    };
    return relativePath
        .map(path -> new TenantPath(unsealedState.tenants().name(header.tenant()).orElse(""), path).fullPath())
        .orElse(recordedPath);
  }
}
