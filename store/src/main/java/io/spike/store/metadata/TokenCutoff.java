package io.spike.store.metadata;

import io.spike.store.entry.Fields;
import java.nio.ByteBuffer;

/**
 * The latest revocation of all tokens of an identity, or of one of its roles. A token repeats the cutoff that was current when it was issued,
 * and is invalid under any other. No clocks are compared, so they may differ between nodes.
 *
 * @param time nanoseconds since 1970, by the clock of the node that wrote it
 */
public record TokenCutoff(long time) {

  /** What a token has if there was no cutoff. */
  public static final TokenCutoff NONE = new TokenCutoff(0);

  private static final int FORMAT = 1;

  /** The key of a login's records in its issuer's tenant. */
  public static String loginKey(String issuer, String subject) {
    return issuer + ":" + LoginLinks.foldCase(subject);
  }

  /** Whether it revokes a token that was issued under {@code issuedUnder}. */
  public boolean revokes(TokenCutoff issuedUnder) {
    return !equals(NONE) && !equals(issuedUnder);
  }

  /** Differs from all earlier cutoffs, even if {@code now} is behind them. */
  public TokenCutoff next(long now) {
    return new TokenCutoff(Math.max(now, time + 1));
  }

  byte[] encode() {
    return ByteBuffer.allocate(2 + 8).putShort((short) FORMAT).putLong(time).array();
  }

  static TokenCutoff decode(byte[] content) {
    ByteBuffer in = ByteBuffer.wrap(content);
    Fields.requireFormat(in, FORMAT, "token cutoff");
    return new TokenCutoff(in.getLong());
  }
}
