package io.spike.nexus.audit;

import io.spike.store.crypto.Crypto;
import io.spike.store.index.IndexedRecord;
import io.spike.store.proposal.Caller;
import io.spike.store.tenant.TenantPath;
import java.util.HexFormat;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * An audit record of denied requests: one denial, several identical ones, or an {@linkplain #overflow overflow record},
 * which keeps only a count because there were too many distinct denials.
 *
 * @param request a unique ID that makes recording idempotent, followed by the ID of the denied request
 * @param caller the caller, with the reason
 * @param resource the resource as sent
 * @param first the time of the first, nanoseconds since 1970
 * @param last the time of the last
 */
record Denial(String request, Caller caller, String operation, String resource, int count, long first, long last) {

  /** The operation of a record that counts denials without naming them. No request has it. */
  static final String OVERFLOW = IndexedRecord.OVERFLOW;

  private static final int REQUEST_BYTES = 16;
  private static final Pattern TENANT_ROOT = Pattern.compile("tenants/" + TenantPath.NAME.pattern() + "/");

  static Denial of(Caller caller, String operation, String resource, String deniedRequestId, long at) {
    return new Denial(newRequest() + " " + deniedRequestId, caller, operation, resource, 1, at, at);
  }

  /** The ID of the denied request, or of the last of several; empty if unknown. */
  String deniedRequestId() {
    return request.substring(Math.min(request.length(), 2 * REQUEST_BYTES + 1));
  }

  private static String newRequest() {
    return HexFormat.of().formatHex(Crypto.random(REQUEST_BYTES));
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
    return new Denial(request, other, operation, resource, count, first, last);
  }

  boolean isOverflow() {
    return operation.equals(OVERFLOW);
  }

  /** {@code tenants/NAME/} if the resource is in a tenant; otherwise empty. */
  String tenantRoot() {
    Matcher root = TENANT_ROOT.matcher(resource);
    return root.lookingAt() ? root.group() : "";
  }

  /** The same count and times without operation, path and request ID; {@code tenantPrefix} is a {@link #tenantRoot}. */
  Denial overflow(Caller actor, String root) {
    return new Denial(isOverflow() ? request : newRequest() + " ", actor, OVERFLOW, root, count, first, last);
  }

  /** Merges two denials with the same {@link #key} under a new ID. */
  Denial merge(Denial other) {
    Denial newest = other.last >= last ? other : this;
    return new Denial(newRequest() + " " + newest.deniedRequestId(), caller, operation, resource,
        (int) Math.min(Integer.MAX_VALUE, (long) count + other.count),
        Math.min(first, other.first), Math.max(last, other.last));
  }
}
