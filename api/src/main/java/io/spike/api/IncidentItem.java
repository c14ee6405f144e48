package io.spike.api;

import java.time.Instant;
import java.util.List;
import java.util.Locale;
import org.jspecify.annotations.Nullable;

/**
 * One thing that an incident's subject took, left behind or can still use, or a gap in the search for those.
 *
 * @param id identifies it within its incident
 * @param kind {@code login}, {@code svid}, {@code secret-ids}, {@code tokens}, {@code issuer}, {@code role}, {@code policy},
 *     {@code root-key}, {@code tenant-shards}, {@code backup}, {@code export}, {@code secret}, {@code copy}, {@code transit-key},
 *     {@code cipher}, {@code credential} or {@code gap}; later versions may add others
 * @param name such as a secret's path, a login, or the reason of a gap
 * @param state what is known about it now
 * @param detail what happened, and what to do
 * @param commands the shell commands for the next step; words in capitals are placeholders
 * @param via the ID of the only item through which the subject got this one; otherwise empty
 * @param needsForce whether the cluster can see that the subject still has it, so that resolving it accepts a risk
 * @param actor the SPIFFE ID of the last use
 * @param count the number of uses
 * @param first the time of the first use; null if there was none
 * @param last the time of the last use
 * @param version of a secret, the version that is exposed, or else the newest that the subject knows
 * @param keys the keys of that version that are exposed; empty if all are, or the caller may not read the secret
 * @param basis why it is resolved: {@code evidence}, {@code confirmed} by a person, or {@code accepted} while it was still exposed
 * @param resolution who resolved it, when and why; null unless it is resolved
 * @param places of a credential, where it is served now; of a secret without a recognized credential, the values to review
 * @param covered whether the response's credentials stand for this item, so that a to-do list omits it
 * @param accessors of exposed {@code tokens}, if revoking just these resolves the item
 * @param setting whether neither its names nor its values give a sign of a credential, so that a to-do list folds it
 */
@Json
public record IncidentItem(String id, String kind, String name, @JsonField(absent = "UNKNOWN") State state,
    String detail,
    @OmitEmpty List<String> commands, @OmitEmpty String via, @OmitEmpty boolean needsForce, @OmitEmpty String actor,
    @OmitEmpty long count, @OmitEmpty @Nullable Instant first, @OmitEmpty @Nullable Instant last,
    @OmitEmpty long version, @OmitEmpty List<String> keys,
    @OmitEmpty @JsonField(oneOf = {
        "evidence", "confirmed", "accepted"}) String basis,
    @OmitEmpty @Nullable IncidentEvent resolution, @OmitEmpty List<CredentialPlace> places,
    @OmitEmpty boolean covered, @OmitEmpty List<String> accessors, @OmitEmpty boolean setting) {

  public static final String EVIDENCE = "evidence";
  public static final String CONFIRMED = "confirmed";
  public static final String ACCEPTED = "accepted";

  public IncidentItem {
    commands = List.copyOf(commands);
    keys = List.copyOf(keys);
    places = List.copyOf(places);
    accessors = List.copyOf(accessors);
  }

  public IncidentItem(String id, String kind, String name, State state, String detail, List<String> commands,
      String via,
      boolean needsForce, String actor, long count, @Nullable Instant first, @Nullable Instant last, long version,
      List<String> keys, String basis, @Nullable IncidentEvent resolution) {
    this(id, kind, name, state, detail, commands, via, needsForce, actor, count, first, last, version, keys, basis,
        resolution, List.of(), false, List.of(), false);
  }

  public IncidentItem with(List<CredentialPlace> newPlaces, boolean isCovered) {
    return new IncidentItem(id, kind, name, state, detail, commands, via, needsForce, actor, count, first, last,
        version,
        keys, basis, resolution, newPlaces, isCovered, accessors, setting);
  }

  public IncidentItem withSetting(boolean isSetting) {
    return new IncidentItem(id, kind, name, state, detail, commands, via, needsForce, actor, count, first, last,
        version, keys, basis, resolution, places, covered, accessors, isSetting);
  }

  public boolean isCredential() {
    return kind.equals("credential");
  }

  /** Whether it is resolved only in that a person has accepted the risk. */
  public boolean isAccepted() {
    return basis.equals(ACCEPTED);
  }

  /** Whether its name is the path of a secret. */
  public boolean isSecret() {
    return kind.equals("secret") || kind.equals("copy");
  }

  /** What is known about an item. */
  public enum State {
    /** The subject can still use it. */
    EXPOSED,
    /** It was changed or deleted here, which revokes nothing elsewhere. */
    REPLACED,
    /** The cluster cannot tell. */
    UNKNOWN,
    /** There is evidence, or a person has decided. */
    RESOLVED;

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
