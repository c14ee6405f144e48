package io.spike.api;

import java.time.Instant;
import java.util.Locale;
import org.jspecify.annotations.Nullable;

/**
 * A credential that consecutive versions of a secret had, and what is known about it.
 *
 * @param user the database user as the controller's file names it; empty for a program, or a user that is not listed
 * @param firstVersion the first version that had it
 * @param lastVersion the last one
 * @param state what the controller last found
 * @param merged whether these versions may have several credentials
 * @param generatedAt when a rotation published it; null if someone else wrote it, so that it can be of any age
 * @param acceptedBy a hash of the address of the database at which it first logged in; empty if it never did
 */
@Json
public record PublishedCredential(@OmitEmpty String user, long firstVersion, long lastVersion,
    @JsonField(absent = "UNTESTED") State state, @OmitEmpty boolean merged, @OmitEmpty @Nullable Instant generatedAt,
    @OmitEmpty String acceptedBy) {

  /** One that has never logged in. */
  public PublishedCredential(String user, long firstVersion, long lastVersion, State state, boolean merged,
      @Nullable Instant generatedAt) {
    this(user, firstVersion, lastVersion, state, merged, generatedAt, "");
  }
  public boolean covers(long version) {
    return firstVersion <= version && version <= lastVersion;
  }

  /** Until then it counts as current in exposure reports. */
  public boolean isRevoked() {
    return state == State.REVOKED || state == State.REVOKED_UNVERIFIED;
  }

  public boolean mayLogIn() {
    return state == State.WORKING || state == State.UNTESTED;
  }

  /** Whether the database that accepted it now refuses it. A refusal alone may come from the wrong server. */
  public boolean isVerifiablyRevoked() {
    return state == State.REVOKED && !acceptedBy.isEmpty();
  }

  /** @param server where it was tried, as in {@link #acceptedBy} */
  public PublishedCredential withState(State next, String server) {
    return new PublishedCredential(user, firstVersion, lastVersion, next, merged, generatedAt,
        next == State.WORKING && acceptedBy.isEmpty() ? server : acceptedBy);
  }

  /** Such as "versions 3-5 (shop_a)". */
  public String label() {
    return (firstVersion == lastVersion ? "version " : "versions " + firstVersion + "-") + lastVersion
        + (user.isEmpty() ? "" : " (" + user + ")");
  }

  /** What is known about a credential. */
  public enum State {
    /** It may work: it was never tried, could not be tried again, or an unfinished rotation may have ended it. */
    UNTESTED,
    /** It logged in when it was last tried. */
    WORKING,
    /** It was refused, but its holders may still have a connection, or may have set another password. */
    REJECTED,
    /** Its user has a new password and no earlier connection, and logins have confirmed the change. */
    REVOKED,
    /** A program's revoke step succeeded, or it was revoked at the target but may still work at another address or a replica. */
    REVOKED_UNVERIFIED;

    /** The string used in requests and responses. */
    public String wire() {
      return name().toLowerCase(Locale.ROOT).replace('_', '-');
    }

    /** Parses a wire string; throws {@link IllegalArgumentException} if it is not recognized. */
    public static State fromWire(String word) {
      return valueOf(word.toUpperCase(Locale.ROOT).replace('-', '_'));
    }
  }
}
