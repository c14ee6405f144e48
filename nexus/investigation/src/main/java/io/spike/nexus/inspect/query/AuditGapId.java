package io.spike.nexus.inspect.query;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.spike.api.AuditGap;
import io.spike.store.crypto.Crypto;
import java.util.HexFormat;
import java.util.regex.Pattern;

/** Builds the IDs by which an administrator acknowledges gaps. They are stored, so they contain no name. */
public final class AuditGapId {

  public static final Pattern FORMAT = Pattern.compile("[a-z_]{1,32}:[0-9a-f]{16}");

  private AuditGapId() {}

  /** @param identity tells the gap from the others with this reason */
  public static String of(String reason, String identity) {
    return reason + ":" + HexFormat.of().formatHex(Crypto.sha256(identity.getBytes(UTF_8)), 0, 8);
  }

  /** For the version that an entry wrote, once its value is gone. */
  public static String ofRemovedValue(long entry) {
    return of(AuditGap.VALUES_REMOVED, Long.toString(entry));
  }
}
