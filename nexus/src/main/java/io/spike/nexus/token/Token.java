package io.spike.nexus.token;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.spike.identity.SpiffeId;
import io.spike.store.crypto.Crypto;
import java.nio.BufferUnderflowException;
import java.nio.ByteBuffer;
import java.util.Arrays;

/**
 * A token's claims. Times are nanoseconds since 1970.
 *
 * @param id the identity that logged in
 * @param tenant the tenant to which it is confined; empty for no limit beyond the identity's
 * @param until when it expires unless renewed
 * @param latest the limit for renewals
 * @param renewable whether a renewal could ever extend it beyond its original expiry
 */
public record Token(SpiffeId id, String tenant, long issued, long until, long latest, boolean renewable, Type type) {

  private static final int RANDOM = 8;

  /** The kinds of Vault's tokens. Each has its own format number, so a node that does not know a kind rejects the token. */
  public enum Type {
    /** Can be renewed and revoked. */
    SERVICE(1),
    /** The same, but every renewal is for the TTL that it was created with. */
    PERIODIC(2),
    /** Can be neither renewed nor revoked, so the log never holds anything about it. */
    BATCH(3);

    private final byte format;

    Type(int format) {
      this.format = (byte) format;
    }

    private static Type of(byte format) {
      return Arrays.stream(values()).filter(type -> type.format == format).findFirst()
          .orElseThrow(() -> new IllegalArgumentException("unsupported token format"));
    }
  }

  /** A token that has not been renewed. */
  Token(SpiffeId id, String tenant, long issued, long until, long latest, Type type) {
    this(id, tenant, issued, until, latest, until < latest, type);
  }

  Token withUntil(long time) {
    return new Token(id, tenant, issued, time, latest, renewable, type);
  }

  byte[] encode() {
    byte[] name = tenant.getBytes(UTF_8);
    byte[] identity = id.toString().getBytes(UTF_8);
    return ByteBuffer.allocate(1 + 3 * 8 + RANDOM + 1 + name.length + identity.length).put(type.format).putLong(issued)
        .putLong(until).putLong(latest).put(Crypto.random(RANDOM)).put((byte) name.length).put(name).put(identity)
        .array();
  }

  /** Parses authenticated claims from {@link #encode}; throws {@link IllegalArgumentException} for another format. */
  static Token decode(byte[] claims) {
    try {
      ByteBuffer in = ByteBuffer.wrap(claims);
      Type type = Type.of(in.get());
      long issued = in.getLong();
      long until = in.getLong();
      long latest = in.getLong();
      in.position(in.position() + RANDOM);
      byte[] name = new byte[in.get()];
      in.get(name);
      byte[] identity = new byte[in.remaining()];
      in.get(identity);
      return new Token(SpiffeId.parse(new String(identity, UTF_8)), new String(name, UTF_8), issued, until, latest,
          type);
    } catch (BufferUnderflowException e) {
      throw new IllegalArgumentException("truncated token", e);
    }
  }
}
