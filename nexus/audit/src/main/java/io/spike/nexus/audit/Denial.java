package io.spike.nexus.audit;

import io.spike.store.crypto.Crypto;
import io.spike.store.index.IndexedRecord;
import io.spike.store.proposal.Caller;
import io.spike.store.tenant.TenantPath;
import java.util.HexFormat;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * An audit record of denied requests: one denial, several identical ones, or an {@linkplain #toOverflow overflow record},
 * which keeps only a count because there were too many distinct denials.
 *
 * @param recordId a unique ID that makes recording idempotent, followed by the ID of the denied request
 * @param caller the caller; its {@code policy()} holds the reason for the denial
 * @param resource the resource as sent
 * @param firstTimeNanos the time of the first, nanoseconds since 1970
 * @param lastTimeNanos the time of the last
 */
record Denial(String recordId, Caller caller, String operation, String resource, int count, long firstTimeNanos,
    long lastTimeNanos) {

  /** The operation of a record that counts denials without naming them. No request has it. */
  static final String OVERFLOW = IndexedRecord.OVERFLOW;

  private static final int RANDOM_ID_BYTES = 16;
  private static final Pattern TENANT_PATH_PREFIX = Pattern.compile("tenants/" + TenantPath.NAME.pattern() + "/");

  static Denial of(Caller caller, String operation, String resource, String deniedRequestId, long timeNanos) {
    return new Denial(randomId() + " " + deniedRequestId, caller, operation, resource, 1, timeNanos, timeNanos);
  }

  /** The ID of the denied request, or of the last of several; empty if unknown. */
  String deniedRequestId() {
    return recordId.substring(Math.min(recordId.length(), 2 * RANDOM_ID_BYTES + 1));
  }

  private static String randomId() {
    return HexFormat.of().formatHex(Crypto.random(RANDOM_ID_BYTES));
  }

  /** What denials must have in common to be aggregated: everything but time and request ID. */
  record Key(Caller caller, String operation, String resource) {}

  Key key() {
    return new Key(caller, operation, resource);
  }

  Denial presentedBy(String presenter) {
    return withCaller(new Caller(caller.spiffeId(), caller.policy(), caller.address(), presenter, caller.login()));
  }

  Denial withLogin(String login) {
    return withCaller(new Caller(caller.spiffeId(), caller.policy(), caller.address(), caller.presenter(), login));
  }

  private Denial withCaller(Caller other) {
    return new Denial(recordId, other, operation, resource, count, firstTimeNanos, lastTimeNanos);
  }

  boolean isOverflow() {
    return operation.equals(OVERFLOW);
  }

  /** {@code tenants/NAME/} if the resource is in a tenant; otherwise empty. */
  String tenantPathPrefix() {
    Matcher tenantPrefix = TENANT_PATH_PREFIX.matcher(resource);
    return tenantPrefix.lookingAt() ? tenantPrefix.group() : "";
  }

  /** The same count and times without operation, path and request ID; {@code tenantPrefix} is a {@link #tenantPathPrefix}. */
  Denial toOverflow(Caller actor, String tenantPrefix) {
    return new Denial(isOverflow() ? recordId : randomId() + " ", actor, OVERFLOW, tenantPrefix, count, firstTimeNanos,
        lastTimeNanos);
  }

  /** Merges two denials with the same {@link #key} under a new ID. */
  Denial merge(Denial other) {
    Denial laterDenial = other.lastTimeNanos >= lastTimeNanos ? other : this;
    return new Denial(randomId() + " " + laterDenial.deniedRequestId(), caller, operation, resource,
        (int) Math.min(Integer.MAX_VALUE, (long) count + other.count),
        Math.min(firstTimeNanos, other.firstTimeNanos), Math.max(lastTimeNanos, other.lastTimeNanos));
  }
}
