package io.spike.api;

import java.util.Arrays;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Some of the secrets that differ from what they were, in order. Secrets that are as they were are not among them.
 *
 * @param to position of the moment: the same for all pages, where it is sent instead of a time
 * @param seen position that this compares with
 * @param next where the next page begins; empty for the last
 * @param err null unless it failed
 */
@Json
public record TenantRestoreAnswer(Position to, Position seen, List<Change> changes, @OmitEmpty String next,
    @Nullable ErrorCode err) {

  /**
   * One secret.
   *
   * @param now the version that readers get, 0 for none
   * @param then the version that they got, 0 for none
   * @param written the version that it has got by this, 0 for none
   * @param why it stays as it is, in words; empty where it does not
   */
  @Json
  public record Change(String path, long now, long then, Becomes becomes, @OmitEmpty long written,
      @OmitEmpty String why) {}

  /** What becomes of a secret. */
  public enum Becomes {
    /** It gets a new version with the values of then. */
    WRITE("write"),
    /** Its versions are hidden, since readers got none then; {@code undelete} brings them back. */
    DELETE("delete"),
    /** It stays as it is: the values of then are gone. */
    LOST("lost"),
    /** It stays as it is: somebody has changed it meanwhile. */
    CONFLICT("conflict");

    private final String wire;

    Becomes(String wire) {
      this.wire = wire;
    }

    /** As it is sent. */
    public String wire() {
      return wire;
    }

    /** Reads {@link #wire}; throws {@link IllegalArgumentException} for any other word. */
    public static Becomes fromWire(String word) {
      return Arrays.stream(values()).filter(becomes -> becomes.wire.equals(word)).findFirst()
          .orElseThrow(() -> new IllegalArgumentException("there is no becomes '" + word + "'"));
    }
  }
}
