package io.spike.nexus.token;

import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import java.util.stream.Stream;

/**
 * The tokens from which a token was created, oldest first. It is valid only while they all are. No node knows a token's
 * children, so each child names its ancestors instead.
 *
 * @param isTracked false for a token from below feature level 8, whose children of that time do not name it
 */
public record Ancestry(boolean isTracked, List<Ancestor> ancestors) {

  /** Each ancestor makes a token longer, and costs every request one lookup. */
  static final int MAX_DEPTH = 4;

  static final Ancestry UNTRACKED = new Ancestry(false, List.of());
  static final Ancestry NONE = new Ancestry(true, List.of());

  private static final int HASH_BYTES = 32;

  /**
   * @param hash the key of the record of its renewal or revocation
   * @param expiresAt its expiry without such a record
   */
  public record Ancestor(String hash, long expiresAt) {}

  Ancestry with(Ancestor parent) {
    return new Ancestry(true, Stream.concat(ancestors.stream(), Stream.of(parent)).toList());
  }

  void write(ByteBuffer out) {
    out.put((byte) ancestors.size());
    ancestors.forEach(each -> out.put(HexFormat.of().parseHex(each.hash)).putLong(each.expiresAt));
  }

  static Ancestry read(ByteBuffer in) {
    List<Ancestor> ancestors = new ArrayList<>();
    for (int left = in.get(); left > 0; left--) {
      byte[] hash = new byte[HASH_BYTES];
      in.get(hash);
      ancestors.add(new Ancestor(HexFormat.of().formatHex(hash), in.getLong()));
    }
    return new Ancestry(true, List.copyOf(ancestors));
  }
}
