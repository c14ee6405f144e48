package io.spike.store.index;

import io.spike.store.audit.AccessFrame;
import io.spike.store.audit.AccessRecord;
import io.spike.store.audit.AuditEvent;
import io.spike.store.crypto.DecryptionException;
import io.spike.store.entry.Entry;
import io.spike.store.entry.Event;
import io.spike.store.entry.Header;
import io.spike.store.entry.PayloadType;
import io.spike.store.entry.Subject;
import io.spike.store.log.StoredEntry;
import io.spike.store.metadata.MetadataFields;
import io.spike.store.policy.ReservedPaths;
import io.spike.store.projection.UnsealedState;
import io.spike.store.proto.Descriptor;
import io.spike.store.tenant.TenantEvent;
import io.spike.store.tenant.TenantPath;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.ToIntFunction;

/** Decrypts a log entry and extracts its audit records for the audit index. Stateless except for its keys. */
final class AuditRecordExtractor {

  private static final int SYSTEM = 0;

  private final UnsealedState unsealedState;
  private final ToIntFunction<IndexedRecord> policyOwners;

  AuditRecordExtractor(UnsealedState unsealedState, ToIntFunction<IndexedRecord> policyOwners) {
    this.policyOwners = policyOwners;
    this.unsealedState = unsealedState;
  }

  /** A placeholder for the records of an entry that cannot be decrypted. */
  static IndexedRecord undecryptablePlaceholder(Header header) {
    return new IndexedRecord(new IndexedRecord.Position(header.logTime(), header.sequence(), 0), header.tenant(), "",
        new AccessRecord("", IndexedRecord.GAP, "entry " + header.sequence() + " cannot be decrypted", "", "", "",
            header.logTime(), IndexedRecord.MISSING));
  }

  /** Empty if the entry has no actor or its records were removed. */
  List<IndexedRecord> extract(StoredEntry stored) throws DecryptionException {
    return decrypt(stored).stream()
        .map(record -> record.isAllowedByPolicy() ? record.withPolicyOwner(policyOwners.applyAsInt(record)) : record)
        .toList();
  }

  private List<IndexedRecord> decrypt(StoredEntry stored) throws DecryptionException {
    Entry entry = stored.entry();
    Subject subject = entry.header().kind().subject();
    if (subject == Subject.LOG || subject == Subject.NODE) {
      return List.of();
    }
    if (entry.event() instanceof AuditEvent.AccessRecorded event) {
      Optional<byte[]> frame = stored.storedPayload(PayloadType.VALUE);
      return frame.isEmpty() ? List.of() : accessRecords(entry.header(), event, frame.get());
    }
    Optional<byte[]> descriptor = stored.storedPayload(PayloadType.DESCRIPTOR);
    return descriptor.isEmpty()
        ? List.of()
        : List.of(fromDescriptor(entry.header(), entry.event(),
            unsealedState.decryptor().descriptor(entry.header(), descriptor.get())));
  }

  private List<IndexedRecord> accessRecords(Header header, AuditEvent.AccessRecorded event, byte[] stored)
      throws DecryptionException {
    AccessFrame frame = AccessFrame.decode(event.first(), unsealedState.decryptor().value(header, stored));
    List<IndexedRecord> records = new ArrayList<>(frame.records().size());
    for (int i = 0; i < frame.records().size(); i++) {
      if (!frame.isMerged(i)) {
        AccessRecord record = AccessRecord.decode(frame.records().get(i));
        records
            .add(new IndexedRecord(new IndexedRecord.Position(record.lastTime(), header.sequence(), i), header.tenant(),
                event.node(),
                record, targetTenantOfPath(header, record), header.tenant()));
      }
    }
    return records;
  }

  private IndexedRecord fromDescriptor(Header header, Event event, Descriptor descriptor) {
    AuditEvent.AccessDenied denied = event instanceof AuditEvent.AccessDenied denial ? denial : null;
    long first = denied == null ? header.logTime() : denied.first();
    long last = denied == null ? header.logTime() : denied.last();
    AccessRecord access = new AccessRecord(descriptor.getActor(),
        denied == null ? OperationNames.of(event, descriptor.getPath()) : descriptor.getOperation(),
        path(header, denied != null, descriptor.getPath()), descriptor.getPolicy(), descriptor.getClientAddress(),
        denied == null ? "" : descriptor.getReason(),
        first,
        denied == null ? "" : IndexedRecord.DENIED, header.version(), denied == null ? 1 : denied.count(), last,
        descriptor.getPresenter(), descriptor.getLogin());
    return new IndexedRecord(new IndexedRecord.Position(last, header.sequence(), 0), header.tenant(),
        denied == null ? "" : denied.node(), access, targetTenant(header, event, access), header.tenant());
  }

  /** The name of the tenant that a record of the system tenant is about; empty if none. */
  private static String targetTenant(Header header, Event event, AccessRecord access) {
    if (event instanceof TenantEvent) {
      return TenantPath.NAME.matcher(access.path()).matches() ? access.path() : "";
    }
    return event instanceof AuditEvent.AccessDenied ? targetTenantOfPath(header, access) : "";
  }

  /** Requests for a tenant's secrets are recorded in the system tenant while that tenant has no keys. */
  private static String targetTenantOfPath(Header header, AccessRecord access) {
    return header.tenant() == SYSTEM && access.operation().startsWith("secret ")
        ? TenantPath.tenantOfPrefix(access.path())
        : "";
  }

  private String path(Header header, boolean denied, String recordedPath) {
    Optional<String> relativePath = switch (header.kind().subject()) {
      case SECRET, SCOPE -> Optional.of(recordedPath);
      // Tenant-wide metadata is authorized, and denied, by the reserved path that represents all secrets.
      case NOTE -> recordedPath.equals(MetadataFields.TENANT_DEFAULTS)
          ? Optional.of(ReservedPaths.SECRETS)
          : MetadataFields.secretPath(recordedPath);
      default -> denied ? Optional.of(recordedPath) : Optional.empty();
    };
    return relativePath
        .map(path -> new TenantPath(unsealedState.tenants().name(header.tenant()).orElse(""), path).fullPath())
        .orElse(recordedPath);
  }
}
