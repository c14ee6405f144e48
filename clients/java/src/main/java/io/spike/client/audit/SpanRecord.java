package io.spike.client.audit;

import io.spike.api.AuditSpan;
import io.spike.api.audit.AuditFindings.Found;
import io.spike.api.audit.AuditTarget;
import io.spike.identity.ProtobufFields;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * One audit record from a verified range of log entries (a span), with the fields that a query filters on; see
 * docs/reference/verify.md, section "Findings".
 *
 * @param tenant the tenant's number
 * @param targetTenant name of the tenant that a record of the system tenant is about; else empty
 * @param isTenantRelative whether {@code path} is relative to the tenant
 * @param requestId null if the entry has the request ID only in blinded (unreadable) form
 * @param firstTime of the first read, for a count of repeated reads; otherwise {@code time}
 * @param time of the last request that it stands for, nanoseconds since 1970
 */
record SpanRecord(Found position, long tenant, String targetTenant, String actor, String operation, String path,
    boolean isTenantRelative,
    String policy, String outcome, String node, @Nullable String requestId, long firstTime, long time, String presenter,
    String login) {

  private static final Pattern IN_TENANT = Pattern.compile("tenants/([a-z0-9][a-z0-9-]{0,62})/");
  private static final int DENIED = 64;
  private static final int DENIED_BY_NODE = 65;
  private static final int TENANT_SUBJECT = 2;
  private static final int SECRET_SUBJECT = 3;
  private static final int SCOPE_SUBJECT = 5;
  private static final int LOG_SUBJECT = 7;
  private static final int NODE_SUBJECT = 8;
  private static final int METADATA_SUBJECT = 39;

  static boolean isDenial(StoredEntry entry) {
    return entry.kind() == DENIED || entry.kind() == DENIED_BY_NODE;
  }

  /** The tenant that a path or prefix names; empty for none. */
  static String tenantOf(String path) {
    Matcher named = IN_TENANT.matcher(path);
    return named.lookingAt() ? named.group(1) : "";
  }

  /** The records of one entry; {@code isFormat3} selects the rule for their target tenants. */
  static List<SpanRecord> of(AuditSpan.Entry entry, boolean isFormat3) throws UnprovenException {
    StoredEntry stored = StoredEntry.read(entry.entry());
    List<AccessSection> sections = AccessSection.of(entry, stored);
    if (!sections.isEmpty()) {
      List<SpanRecord> records = new ArrayList<>();
      for (AccessSection section : sections) {
        records.addAll(accessRecords(section, stored.sequence(), isFormat3));
      }
      return records;
    }
    Descriptor descriptor = BundleVerifier.verifiedDescriptor(entry.parts(), stored);
    if (descriptor == null || stored.subject() == LOG_SUBJECT || stored.subject() == NODE_SUBJECT) {
      return List.of();
    }
    return List
        .of(isDenial(stored) ? fromDenial(stored, descriptor, isFormat3) : fromChange(stored, descriptor, isFormat3));
  }

  private static List<SpanRecord> accessRecords(AccessSection section, long sequence, boolean isFormat3)
      throws UnprovenException {
    List<SpanRecord> records = new ArrayList<>();
    for (int i = 0; i < section.records().size(); i++) {
      if (section.records().get(i).length > 0) {
        ProtobufFields<UnprovenException> fields = ProtobufFields.read(section.records().get(i),
            UnprovenException::malformedPayload);
        long time = fields.number(11) == 0 ? fields.number(7) : fields.number(11);
        boolean isRead = fields.text(2).equals("secret get") && fields.text(8).isEmpty();
        String target = isFormat3 && section.tenant() == 0
            ? AuditTarget.ofAccess(fields.text(1), fields.text(13), fields.text(4), fields.text(2), fields.text(3))
            : targetTenantOf(section.tenant(), fields.text(2), fields.text(3));
        records.add(new SpanRecord(new Found(sequence, section.ordinal(i)), section.tenant(), target, fields.text(1),
            fields.text(2),
            fields.text(3),
            false,
            fields.text(4),
            fields.text(8), section.node(), fields.text(6).isEmpty() ? null : fields.text(6),
            isRead ? fields.number(7) : time, time, fields.text(12),
            fields.text(13)));
      }
    }
    return records;
  }

  private static SpanRecord fromDenial(StoredEntry stored, Descriptor descriptor, boolean isFormat3) {
    ByteBuffer eventData = stored.eventData().position(4 + 8);
    long lastRequestTime = eventData.getLong();
    String target = isFormat3 && stored.tenant() == 0
        ? AuditTarget.ofDenial(descriptor.path())
        : targetTenantOf(stored.tenant(), descriptor.operation(), descriptor.path());
    return new SpanRecord(new Found(stored.sequence(), 0), stored.tenant(), target, descriptor.actor(),
        descriptor.operation(),
        descriptor.path(), true, descriptor.policy(),
        "denied", stored.kind() == DENIED ? "" : stored.nodeNameAt(eventData.position()),
        descriptor.reason().isEmpty() ? null : descriptor.reason(), lastRequestTime, lastRequestTime,
        descriptor.presenter(), descriptor.login());
  }

  private static SpanRecord fromChange(StoredEntry stored, Descriptor descriptor, boolean isFormat3) {
    String path = descriptor.path();
    boolean isTenantRelative = stored.subject() == SECRET_SUBJECT || stored.subject() == SCOPE_SUBJECT;
    if (stored.subject() == METADATA_SUBJECT && (path.equals("secrets") || path.startsWith("secret/"))) {
      isTenantRelative = true;
      path = path.equals("secrets") ? "spike/system/secret" : path.substring("secret/".length());
    }
    isTenantRelative |= stored.subject() == METADATA_SUBJECT
        && descriptor.path().startsWith(EntryOperations.TRANSIT_PREFIX);
    String operation = EntryOperations.of(stored, descriptor.path());
    String target = stored.subject() == TENANT_SUBJECT ? path : "";
    if (isFormat3 && stored.tenant() == 0 && stored.subject() == METADATA_SUBJECT) {
      target = AuditTarget.ofAccess(descriptor.actor(), descriptor.login(), descriptor.policy(), operation, path);
    }
    return new SpanRecord(new Found(stored.sequence(), 0), stored.tenant(), target, descriptor.actor(), operation, path,
        isTenantRelative, descriptor.policy(),
        "", "",
        null, stored.time(), stored.time(),
        descriptor.presenter(), descriptor.login());
  }

  private static String targetTenantOf(long tenant, String operation, String path) {
    return tenant == 0 && operation.startsWith("secret ") ? tenantOf(path) : "";
  }

  /** The path as commands take it, if its tenant has this name. */
  String fullPath(String tenantName) {
    return isTenantRelative && tenant != 0 ? "tenants/" + tenantName + "/" + path : path;
  }
}
