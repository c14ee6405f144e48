package io.spike.api;

import java.time.Instant;
import java.util.List;
import java.util.Locale;
import org.jspecify.annotations.Nullable;

/**
 * That an identity read, or wrote, one version of a secret, and so knows its values.
 *
 * @param path of the secret; {@code tenants/<name>/} for all that a tenant had as it was exported
 * @param actor SPIFFE ID
 * @param read whether it read; else it wrote
 * @param exported whether it read by exporting the tenant
 * @param version of the secret; 0 for all that a tenant had
 * @param count how often
 * @param first when for the first time
 * @param last when for the last time
 * @param policy the role, or the policy and its version, that allowed the last one
 * @param grant position of the entry that brought that policy; 0.0 for a role, or where it is not known
 * @param state whether the values of the version are still served, by it or by another version
 * @param allowed whether the identity may still read the secret
 * @param carried the other version that {@code state} is about; null if it is about this version itself
 * @param tokenOf SPIFFE ID of the identity whose token {@code actor} presented, which has these uses too; otherwise empty
 */
@Json
public record SecretUse(String path, String actor, boolean read, @OmitEmpty boolean exported, long version, long count,
    Instant first, Instant last, String policy, Position grant, @JsonField(absent = "GONE") State state,
    boolean allowed, @OmitEmpty @Nullable Carried carried, @OmitEmpty String tokenOf) {

  /** A use whose state is that of its own version. */
  public SecretUse(String path, String actor, boolean read, boolean exported, long version, long count, Instant first,
      Instant last, String policy, Position grant, State state, boolean allowed) {
    this(path, actor, read, exported, version, count, first, last, policy, grant, state, allowed, null, "");
  }

  /**
   * Another version that serves values which the identity knows.
   *
   * @param version its number
   * @param keyCount how many of its keys hold such a value; 0 if {@code assumed}
   * @param keys their names; empty unless the caller may read the secret
   * @param assumed the known version was destroyed or pruned, so the values could not be compared
   */
  @Json
  public record Carried(long version, long keyCount, @OmitEmpty List<String> keys, boolean assumed) {

    /** Copies the list. */
    public Carried {
      keys = List.copyOf(keys);
    }
  }

  /** Both together, of one identity and version. */
  public SecretUse and(SecretUse other) {
    SecretUse newest = other.last.isAfter(last) ? other : this;
    return new SecretUse(path, actor, read, exported, version, count + other.count,
        other.first.isBefore(first) ? other.first : first, newest.last, newest.policy, newest.grant, state, allowed,
        carried, tokenOf);
  }

  /** Whether the values of a version are still served. */
  public enum State {
    /** Readers get it when they ask for no version: whoever must not know it has it rotated. */
    CURRENT,
    /** Readers get it by its number. */
    LIVE,
    /** No reader gets it. */
    GONE;

    /** The word on the wire. */
    public String wire() {
      return name().toLowerCase(Locale.ROOT);
    }

    /** The state of a word; throws {@link IllegalArgumentException} for any other. */
    public static State fromWire(String word) {
      return valueOf(word.toUpperCase(Locale.ROOT));
    }
  }
}
