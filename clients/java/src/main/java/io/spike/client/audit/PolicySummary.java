package io.spike.client.audit;

import io.spike.identity.ProtobufFields;
import java.time.Instant;
import java.util.List;

/** Renders a policy as readable text from the value payload of its entry; see docs/reference/verify.md, section "Parts". */
final class PolicySummary {

  /** The number of the payload that holds the policy. */
  static final int PAYLOAD_NUMBER = 2;
  private static final int POLICY_ENCODING = 2;
  private static final int TENANT_RELATIVE = 2;
  private static final List<String> PERMISSIONS = List.of("read", "write", "list", "execute", "super", "put",
      "metadata", "get", "delete", "undelete");
  private static final int EXCLUSION_MARKER = 127;
  private static final int PERIOD_MARKER = 126;

  private PolicySummary() {}

  static String of(byte[] value) throws UnprovenException {
    ProtobufFields<UnprovenException> outer = ProtobufFields.read(value, UnprovenException::malformedPayload);
    ProtobufFields<UnprovenException> text = ProtobufFields.read(outer.content(2), UnprovenException::malformedPayload);
    byte[] permissions = text.content(3);
    if (outer.number(1) != POLICY_ENCODING || permissions.length == 0) {
      throw new UnprovenException("a policy's text is malformed");
    }
    List<String> exclusions = text.texts(5);
    String period = describePeriod(ProtobufFields.read(text.content(6), UnprovenException::malformedPayload));
    StringBuilder permissionNames = new StringBuilder();
    for (byte code : permissions) {
      if ((code == EXCLUSION_MARKER && !exclusions.isEmpty()) || (code == PERIOD_MARKER && !period.isEmpty())) {
        continue;
      }
      if (code < 1 || code > PERMISSIONS.size()) {
        throw new UnprovenException("a policy has a permission that this verifier does not support");
      }
      permissionNames.append(permissionNames.isEmpty() ? "" : ", ").append(PERMISSIONS.get(code - 1));
    }
    return "lets " + text.text(1) + " " + permissionNames + " at " + text.text(2)
        + (exclusions.isEmpty() ? "" : " except " + String.join(" and ", exclusions))
        + (text.number(4) == TENANT_RELATIVE ? " inside the tenant" : "") + period;
  }

  private static String describePeriod(ProtobufFields<UnprovenException> period) throws UnprovenException {
    if (period.number(1) < 0 || period.number(1) > Instant.MAX.getEpochSecond()) {
      throw new UnprovenException("a policy's end is malformed");
    }
    return (period.number(2) == 0 ? "" : " on demand for " + period.number(2) + " s")
        + (period.number(1) == 0 ? "" : " until " + Instant.ofEpochSecond(period.number(1)));
  }
}
