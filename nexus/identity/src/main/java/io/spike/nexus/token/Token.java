package io.spike.nexus.token;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.spike.identity.SpiffeId;
import io.spike.nexus.access.Credential;
import io.spike.store.crypto.Crypto;
import io.spike.store.metadata.TokenCutoff;
import java.nio.BufferUnderflowException;
import java.nio.ByteBuffer;
import java.util.Arrays;
import org.jspecify.annotations.Nullable;

/**
 * The claims inside a Vault-style bearer token. Times are nanoseconds since 1970.
 *
 * @param id the identity that logged in
 * @param tenant the tenant to which it is confined; empty for no limit beyond the identity's
 * @param expiresAt when it expires unless renewed
 * @param maxExpiresAt the limit for renewals
 * @param renewable whether a renewal could ever extend it beyond its original expiry
 * @param login set if the identity comes from a trusted issuer
 * @param cutoffs those that were current when it or its first ancestor was issued
 */
public record Token(SpiffeId id, String tenant, long issuedAt, long expiresAt, long maxExpiresAt, boolean renewable,
    Type type, Credential.@Nullable Login login, Cutoffs cutoffs, Ancestry ancestry) {

  /** The {@code maxExpiresAt} of a token that can be renewed indefinitely. */
  public static final long UNLIMITED = Long.MAX_VALUE;

  /** Added to the format number if there is a login, so that a node that knows no issuers rejects the token. */
  private static final int LOGIN_FLAG = 0x10;
  /** Likewise if there is a cutoff. None exists before all nodes can read it. */
  private static final int CUTOFF_FLAG = 0x20;
  private static final int ROLE_CUTOFF_FLAG = 0x40;
  private static final int ANCESTRY_FLAG = 0x80;
  private static final int NONCE_BYTES = 8;

  /** The kinds of Vault's tokens. Each has its own format number, so a node that does not know a kind rejects the token. */
  public enum Type {
    /** Can be renewed and revoked. */
    SERVICE(1),
    /** The same, but every renewal is for the TTL that it was created with. */
    PERIODIC(2),
    /** Can be neither renewed nor revoked on its own, so the log never holds anything about it. */
    BATCH(3);

    private final byte format;

    Type(int format) {
      this.format = (byte) format;
    }

    private static Type of(int format) {
      return Arrays.stream(values()).filter(type -> type.format == format).findFirst()
          .orElseThrow(() -> new IllegalArgumentException("unsupported token format"));
    }
  }

  /**
   * The cutoffs that can revoke a token.
   *
   * @param identity that of its login, or else of its ID
   * @param role that of its login's role
   */
  public record Cutoffs(TokenCutoff identity, TokenCutoff role) {}

  /** A token that has not been renewed. */
  Token(SpiffeId id, String tenant, long issuedAt, long expiresAt, long maxExpiresAt, Type type,
      Credential.@Nullable Login login, Cutoffs cutoffs, Ancestry ancestry) {
    this(id, tenant, issuedAt, expiresAt, maxExpiresAt, expiresAt < maxExpiresAt, type, login, cutoffs, ancestry);
  }

  /** Whether it has no parent with which it would end. */
  public boolean isOrphan() {
    return ancestry.ancestors().isEmpty();
  }

  /** Whether revoking just this token is possible, and also ends every token that was created from it. */
  public boolean isRevocableWithChildren() {
    return type != Type.BATCH && ancestry.isTracked();
  }

  Token withExpiresAt(long time) {
    return new Token(id, tenant, issuedAt, time, maxExpiresAt, renewable, type, login, cutoffs, ancestry);
  }

  Token withMaxExpiresAt(long time) {
    return new Token(id, tenant, issuedAt, expiresAt, time, renewable, type, login, cutoffs, ancestry);
  }

  byte[] encode() {
    ByteBuffer out = ByteBuffer.allocate(TokenSigner.MAX_LENGTH);
    boolean hasCutoff = !cutoffs.identity.equals(TokenCutoff.NONE);
    boolean hasRoleCutoff = !cutoffs.role.equals(TokenCutoff.NONE);
    out.put((byte) (type.format | (login == null ? 0 : LOGIN_FLAG) | (hasCutoff ? CUTOFF_FLAG : 0)
        | (hasRoleCutoff ? ROLE_CUTOFF_FLAG : 0) | (ancestry.isTracked() ? ANCESTRY_FLAG : 0)));
    out.putLong(issuedAt).putLong(expiresAt).putLong(maxExpiresAt).put(Crypto.random(NONCE_BYTES));
    if (hasCutoff) {
      out.putLong(cutoffs.identity.time());
    }
    if (hasRoleCutoff) {
      out.putLong(cutoffs.role.time());
    }
    if (ancestry.isTracked()) {
      ancestry.write(out);
    }
    writeText(out, tenant);
    if (login != null) {
      writeText(out, login.issuer());
      writeText(out.putLong(login.role()), login.subject());
    }
    out.put(id.toString().getBytes(UTF_8));
    return Arrays.copyOf(out.array(), out.position());
  }

  private static void writeText(ByteBuffer out, String text) {
    byte[] bytes = text.getBytes(UTF_8);
    out.put((byte) bytes.length).put(bytes);
  }

  private static String readText(ByteBuffer in, int length) {
    byte[] bytes = new byte[length];
    in.get(bytes);
    return new String(bytes, UTF_8);
  }

  private static String readText(ByteBuffer in) {
    return readText(in, Byte.toUnsignedInt(in.get()));
  }

  /** Parses authenticated claims from {@link #encode}; throws {@link IllegalArgumentException} for another format. */
  static Token decode(byte[] claims) {
    try {
      ByteBuffer in = ByteBuffer.wrap(claims);
      int format = Byte.toUnsignedInt(in.get());
      Type type = Type.of(format & ~(LOGIN_FLAG | CUTOFF_FLAG | ROLE_CUTOFF_FLAG | ANCESTRY_FLAG));
      long issuedAt = in.getLong();
      long expiresAt = in.getLong();
      long maxExpiresAt = in.getLong();
      in.position(in.position() + NONCE_BYTES);
      Cutoffs cutoffs = new Cutoffs((format & CUTOFF_FLAG) == 0 ? TokenCutoff.NONE : new TokenCutoff(in.getLong()),
          (format & ROLE_CUTOFF_FLAG) == 0 ? TokenCutoff.NONE : new TokenCutoff(in.getLong()));
      Ancestry ancestry = (format & ANCESTRY_FLAG) == 0 ? Ancestry.UNTRACKED : Ancestry.read(in);
      String tenant = readText(in);
      Credential.Login login = (format & LOGIN_FLAG) == 0
          ? null
          : new Credential.Login(readText(in), in.getLong(), readText(in));
      return new Token(SpiffeId.parse(readText(in, in.remaining())), tenant, issuedAt, expiresAt, maxExpiresAt, type,
          login, cutoffs, ancestry);
    } catch (BufferUnderflowException e) {
      throw new IllegalArgumentException("truncated token", e);
    }
  }
}
