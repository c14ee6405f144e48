package io.spike.store.index;

import io.spike.store.audit.AccessFrame;
import io.spike.store.audit.AccessRecord;
import io.spike.store.audit.AuditEvent;
import io.spike.store.crypto.UnopenableException;
import io.spike.store.entry.Entry;
import io.spike.store.entry.Event;
import io.spike.store.entry.Header;
import io.spike.store.entry.Part;
import io.spike.store.entry.Subject;
import io.spike.store.log.StoredEntry;
import io.spike.store.metadata.MetadataFields;
import io.spike.store.policy.ReservedPaths;
import io.spike.store.projection.Unsealed;
import io.spike.store.proto.Descriptor;
import io.spike.store.tenant.TenantEvent;
import io.spike.store.tenant.TenantPath;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.ToIntFunction;

/** Extracts the audit records from a log entry. Stateless except for its keys. */
final class EntryRecords {

  private static final int SYSTEM = 0;

  private final Unsealed open;
  private final ToIntFunction<Indexed> policyOwners;

  EntryRecords(Unsealed open, ToIntFunction<Indexed> policyOwners) {
    this.policyOwners = policyOwners;
    this.open = open;
  }

  /** A placeholder for the records of an entry that cannot be decrypted. */
  static Indexed unreadable(Header header) {
    return new Indexed(new Indexed.Place(header.logTime(), header.sequence(), 0), header.tenant(), "",
        new AccessRecord("", Indexed.GAP, "entry " + header.sequence() + " cannot be decrypted", "", "", "",
            header.logTime(), Indexed.MISSING));
  }

  /** Empty if the entry has no actor or its records were removed. */
  List<Indexed> of(StoredEntry stored) throws UnopenableException {
    return decrypt(stored).stream()
        .map(record -> record.isByPolicy() ? record.withPolicyOwner(policyOwners.applyAsInt(record)) : record).toList();
  }

  private List<Indexed> decrypt(StoredEntry stored) throws UnopenableException {
    Entry entry = stored.entry();
    Subject subject = entry.header().kind().subject();
    if (subject == Subject.LOG || subject == Subject.NODE) {
      return List.of();
    }
    if (entry.event() instanceof AuditEvent.AccessRecorded event) {
      Optional<byte[]> frame = stored.stored(Part.VALUE);
      return frame.isEmpty() ? List.of() : answers(entry.header(), event, frame.get());
    }
    Optional<byte[]> descriptor = stored.stored(Part.DESCRIPTOR);
    return descriptor.isEmpty()
        ? List.of()
        : List.of(own(entry.header(), entry.event(), open.opener().descriptor(entry.header(), descriptor.get())));
  }

  private List<Indexed> answers(Header header, AuditEvent.AccessRecorded event, byte[] stored)
      throws UnopenableException {
    AccessFrame frame = AccessFrame.decode(event.first(), open.opener().value(header, stored));
    List<Indexed> records = new ArrayList<>(frame.records().size());
    for (int i = 0; i < frame.records().size(); i++) {
      if (!frame.isFolded(i)) {
        AccessRecord record = AccessRecord.decode(frame.records().get(i));
        records.add(new Indexed(new Indexed.Place(record.last(), header.sequence(), i), header.tenant(), event.node(),
            record, targetOfPath(header, record), header.tenant()));
      }
    }
    return records;
  }

  private Indexed own(Header header, Event event, Descriptor told) {
    AuditEvent.AccessDenied denied = event instanceof AuditEvent.AccessDenied denial ? denial : null;
    long first = denied == null ? header.logTime() : denied.first();
    long last = denied == null ? header.logTime() : denied.last();
    AccessRecord what = new AccessRecord(told.getActor(),
        denied == null ? OperationWords.of(event, told.getPath()) : told.getOperation(),
        path(header, denied != null, told.getPath()), told.getPolicy(), told.getClientAddress(),
        denied == null ? "" : told.getReason(),
        first,
        denied == null ? "" : Indexed.DENIED, header.version(), denied == null ? 1 : denied.count(), last,
        told.getPresenter(), told.getLogin());
    return new Indexed(new Indexed.Place(last, header.sequence(), 0), header.tenant(),
        denied == null ? "" : denied.node(), what, target(header, event, what), header.tenant());
  }

  private static String target(Header header, Event event, AccessRecord what) {
    if (event instanceof TenantEvent) {
      return TenantPath.NAME.matcher(what.path()).matches() ? what.path() : "";
    }
    return event instanceof AuditEvent.AccessDenied ? targetOfPath(header, what) : "";
  }

  /** Requests for a tenant's secrets are recorded in the system tenant while that tenant has no keys. */
  private static String targetOfPath(Header header, AccessRecord what) {
    return header.tenant() == SYSTEM && what.operation().startsWith("secret ")
        ? TenantPath.tenantOfPrefix(what.path())
        : "";
  }

  private String path(Header header, boolean denied, String told) {
    Optional<String> inside = switch (header.kind().subject()) {
      case SECRET, SCOPE -> Optional.of(told);
      // Tenant-wide metadata is authorized, and denied, by the reserved path that represents all secrets.
      case NOTE -> told.equals(MetadataFields.ALL) ? Optional.of(ReservedPaths.SECRETS) : MetadataFields.path(told);
      default -> denied ? Optional.of(told) : Optional.empty();
    };
    return inside.map(path -> new TenantPath(open.tenants().name(header.tenant()).orElse(""), path).full())
        .orElse(told);
  }
}
