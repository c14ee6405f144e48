package io.spike.client.audit;

import static java.nio.charset.StandardCharsets.US_ASCII;

import io.spike.api.AuditFindings.Found;
import io.spike.api.AuditSpan;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * One audit record from a verified range of log entries (a span), with the fields that a query filters on; see
 * docs/verify.md, section "Findings".
 *
 * @param tenant the tenant's number
 * @param target name of the tenant that a record of the system tenant is about; else empty
 * @param inner whether {@code path} is relative to the tenant
 * @param request null if the entry has the request ID only in blinded (unreadable) form
 * @param time of the last request that it stands for, nanoseconds since 1970
 */
record SpanRecord(Found position, long tenant, String target, String actor, String operation, String path,
    boolean inner,
    String policy, String outcome, String node, @Nullable String request, long time, String presenter, String login) {

  private static final Pattern IN_TENANT = Pattern.compile("tenants/([a-z0-9][a-z0-9-]{0,62})/");
  private static final int DENIED = 64;
  private static final int DENIED_BY_NODE = 65;
  private static final int TENANT = 2;
  private static final int SECRET = 3;
  private static final int SCOPE = 5;
  private static final int LOG = 7;
  private static final int NODE = 8;
  private static final int NOTE = 39;

  static boolean isDenial(StoredEntry entry) {
    return entry.kind() == DENIED || entry.kind() == DENIED_BY_NODE;
  }

  /** The tenant that a path or prefix names; empty for none. */
  static String tenantOf(String path) {
    Matcher named = IN_TENANT.matcher(path);
    return named.lookingAt() ? named.group(1) : "";
  }

  /** The records of one entry. */
  static List<SpanRecord> of(AuditSpan.Entry entry) throws UnprovenException {
    StoredEntry stored = StoredEntry.read(entry.entry());
    if (stored.kind() == EntryClaims.ACCESS_RECORDED) {
      return accessRecords(entry, stored);
    }
    Descriptor descriptor = BundleVerifier.descriptor(entry.parts(), stored);
    if (descriptor == null || stored.subject() == LOG || stored.subject() == NODE) {
      return List.of();
    }
    return List.of(isDenial(stored) ? denial(stored, descriptor) : change(stored, descriptor));
  }

  private static List<SpanRecord> accessRecords(AuditSpan.Entry entry, StoredEntry stored) throws UnprovenException {
    String node = name(stored.facts().position(3 * 8 + 32));
    List<SpanRecord> records = new ArrayList<>();
    for (int i = 0; i < entry.answers().size(); i++) {
      if (entry.answers().get(i).length > 0) {
        Fields fields = Fields.read(entry.answers().get(i));
        long last = fields.numbers().getOrDefault(11L, 0L);
        records.add(new SpanRecord(new Found(stored.sequence(), i), stored.tenant(),
            target(stored, fields.text(2), fields.text(3)), fields.text(1), fields.text(2), fields.text(3), false,
            fields.text(4),
            fields.text(8), node, fields.text(6).isEmpty() ? null : fields.text(6),
            last == 0 ? fields.numbers().getOrDefault(7L, 0L) : last, fields.text(12), fields.text(13)));
      }
    }
    return records;
  }

  private static SpanRecord denial(StoredEntry stored, Descriptor descriptor) {
    ByteBuffer facts = stored.facts().position(4 + 8);
    long last = facts.getLong();
    return new SpanRecord(new Found(stored.sequence(), 0), stored.tenant(),
        target(stored, descriptor.operation(), descriptor.path()), descriptor.actor(), descriptor.operation(),
        descriptor.path(), true, descriptor.policy(),
        "denied", stored.kind() == DENIED ? "" : name(facts),
        descriptor.reason().isEmpty() ? null : descriptor.reason(), last,
        descriptor.presenter(), descriptor.login());
  }

  private static SpanRecord change(StoredEntry stored, Descriptor descriptor) {
    String path = descriptor.path();
    boolean inner = stored.subject() == SECRET || stored.subject() == SCOPE;
    if (stored.subject() == NOTE && (path.equals("secrets") || path.startsWith("secret/"))) {
      inner = true;
      path = path.equals("secrets") ? "spike/system/secret" : path.substring("secret/".length());
    }
    return new SpanRecord(new Found(stored.sequence(), 0), stored.tenant(), stored.subject() == TENANT ? path : "",
        descriptor.actor(), EntryOperations.of(stored, descriptor.path()), path, inner, descriptor.policy(), "", "",
        null, stored.time(),
        descriptor.presenter(), descriptor.login());
  }

  private static String target(StoredEntry stored, String operation, String path) {
    return stored.tenant() == 0 && operation.startsWith("secret ") ? tenantOf(path) : "";
  }

  private static String name(ByteBuffer facts) {
    byte[] name = new byte[facts.getShort()];
    facts.get(name);
    return new String(name, US_ASCII);
  }

  /** The path as commands take it, if its tenant has this name. */
  String fullPath(String tenantName) {
    return inner && tenant != 0 ? "tenants/" + tenantName + "/" + path : path;
  }
}
