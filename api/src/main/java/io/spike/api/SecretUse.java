package io.spike.api;

import java.time.Instant;
import java.util.List;
import java.util.Locale;
import org.jspecify.annotations.Nullable;

/**
 * A record that an identity read or wrote one version of a secret, and so knows its values.
 *
 * @param path the secret's path; {@code tenants/<name>/} for a whole exported tenant
 * @param actor the identity's SPIFFE ID
 * @param read true for a read, false for a write
 * @param exported whether it read by exporting the tenant
 * @param version the secret version; 0 for a whole tenant, and for the use of a transit key or the cipher
 * @param count the number of uses
 * @param first the time of the first use
 * @param last the time of the last use
 * @param policy the role, or the policy and its version, that allowed the last use
 * @param grant the position of the entry that wrote that policy; 0.0 for a role or if unknown
 * @param state whether the version's values are still served, by it or by another version
 * @param allowed whether the identity may still read the secret
 * @param carried the other version that {@code state} is about; null if it is about this version itself
 * @param tokenOf SPIFFE ID of the identity whose token {@code actor} presented, which has these uses too; otherwise
 *     empty
 * @param source the other secret that the identity used, from which it knows values of this one; otherwise null
 * @param incident the ID of the incident whose item this is, if only that shows it. An item that is no secret has version 0, and
 *     the path {@code incident:ID/KIND/NAME}
 * @param login that of the last use, as {@code ISSUER:SUBJECT}; empty for an SVID
 * @param keptUntil when the last offline copy that it declared of the version ends or ended; null for none
 */
@Json
public record SecretUse(String path, String actor, boolean read, @OmitEmpty boolean exported, long version, long count,
    Instant first, Instant last, String policy, Position grant, @JsonField(absent = "GONE") State state,
    boolean allowed, @OmitEmpty @Nullable Carried carried, @OmitEmpty String tokenOf,
    @OmitEmpty @Nullable Source source, @OmitEmpty String incident, @OmitEmpty String login,
    @OmitEmpty @Nullable Instant keptUntil) {
  /** A use without a login or an offline copy. */
  public SecretUse(String path, String actor, boolean read, boolean exported, long version, long count, Instant first,
      Instant last, String policy, Position grant, State state, boolean allowed, @Nullable Carried carried,
      String tokenOf, @Nullable Source source, String incident) {
    this(path, actor, read, exported, version, count, first, last, policy, grant, state, allowed, carried, tokenOf,
        source, incident, "", null);
  }

  /** A use that the audit records show. */
  public SecretUse(String path, String actor, boolean read, boolean exported, long version, long count, Instant first,
      Instant last, String policy, Position grant, State state, boolean allowed, @Nullable Carried carried,
      String tokenOf, @Nullable Source source) {
    this(path, actor, read, exported, version, count, first, last, policy, grant, state, allowed, carried, tokenOf,
        source, "");
  }

  /** A use of the secret itself. */
  public SecretUse(String path, String actor, boolean read, boolean exported, long version, long count, Instant first,
      Instant last, String policy, Position grant, State state, boolean allowed, @Nullable Carried carried,
      String tokenOf) {
    this(path, actor, read, exported, version, count, first, last, policy, grant, state, allowed, carried, tokenOf,
        null);
  }

  /**
   * Another version that still contains values known to the identity.
   *
   * @param version its number
   * @param keyCount how many of its keys hold such a value; 0 if {@code assumed}
   * @param keys their names; empty unless the caller may read the secret
   * @param assumed true if the known version was destroyed or pruned, so that the values could not be compared
   */
  @Json
  public record Carried(long version, long keyCount, @OmitEmpty List<String> keys, boolean assumed) {

    public Carried {
      keys = List.copyOf(keys);
    }
  }

  /**
   * The version that the identity read or wrote. The count, times and policy of the use refer to it.
   *
   * @param path its secret's path
   * @param version its number
   */
  @Json
  public record Source(String path, long version) {}

  /** Merges two uses of the same version by the same identity. */
  public SecretUse and(SecretUse other) {
    SecretUse newest = other.last.isAfter(last) ? other : this;
    return new SecretUse(path, actor, read, exported, version, count + other.count,
        other.first.isBefore(first) ? other.first : first, newest.last, newest.policy, newest.grant, state, allowed,
        carried, tokenOf, source, incident, newest.login,
        keptUntil == null || (other.keptUntil != null && other.keptUntil.isAfter(keptUntil))
            ? other.keptUntil
            : keptUntil);
  }

  /** Whether the values of a version are still served. */
  public enum State {
    /** Served by default; rotate the secret if the identity must not know it. */
    CURRENT,
    /** Readable by version number. */
    LIVE,
    /** No longer readable. */
    GONE;

    /** The string used in responses. */
    public String wire() {
      return name().toLowerCase(Locale.ROOT);
    }

    /** Parses a wire string; throws {@link IllegalArgumentException} if it is not recognized. */
    public static State fromWire(String word) {
      return valueOf(word.toUpperCase(Locale.ROOT));
    }
  }
}
