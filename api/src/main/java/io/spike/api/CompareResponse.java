package io.spike.api;

import io.spike.api.ListKeysResponse.SecretKeys;
import java.util.List;
import java.util.Locale;
import org.jspecify.annotations.Nullable;

/**
 * A page of a comparison, in order of the names.
 *
 * @param gaps what could not be compared, and why; later pages can repeat some
 * @param pendingSecrets how many of the rotation controller's working copies are left out
 * @param next the cursor for the next page; empty for the last
 * @param err null on success
 */
@Json
public record CompareResponse(List<Pair> secrets, List<String> gaps, @OmitEmpty long pendingSecrets,
    @OmitEmpty List<String> next, @Nullable ErrorCode err) {

  /**
   * The secrets that have the same name on both sides.
   *
   * @param name the path inside the folders; empty for two secrets
   * @param from null if the source has no such secret, and in a comparison of versions
   * @param to likewise for the destination
   * @param keys sorted; empty if a gap covers the pair
   * @param writable whether the caller may write the destination
   */
  @Json
  public record Pair(String name, @OmitEmpty @Nullable SecretKeys from, @OmitEmpty @Nullable SecretKeys to,
      List<Key> keys, @OmitEmpty boolean writable) {}

  /**
   * The result for one key.
   *
   * @param name null if a secret without visible keys is missing from the other side
   * @param fromLines the numbers of the lines that only the source's text has, from 1
   * @param toLines likewise for the destination
   */
  @Json
  public record Key(@Nullable String name, State state, @OmitEmpty List<Long> fromLines,
      @OmitEmpty List<Long> toLines) {}

  /** How a key differs. */
  public enum State {
    /** The destination lacks it. */
    ONLY_IN_SOURCE,
    /** The source lacks it. */
    ONLY_IN_DESTINATION,
    /** Its values differ. */
    DIFFERS,
    /** Its values are equal. */
    SAME,
    /** Both have it, and its values were not read. */
    NOT_COMPARED;

    /** The string used in responses. */
    public String wire() {
      return name().toLowerCase(Locale.ROOT).replace('_', '-');
    }

    /** Reads {@link #wire}; throws {@link IllegalArgumentException} for an unknown word. */
    public static State fromWire(String word) {
      return valueOf(word.toUpperCase(Locale.ROOT).replace('-', '_'));
    }
  }
}
