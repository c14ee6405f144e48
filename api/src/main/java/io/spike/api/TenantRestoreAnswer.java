package io.spike.api;

import java.util.Arrays;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * A page of the secrets that differ from their earlier state, in order.
 *
 * @param to the position of the restore point; send it instead of a time to keep it the same for all pages
 * @param seen the position that it is compared with
 * @param next the cursor for the next page; empty for the last
 * @param err null on success
 * @param warnings about changes to keys that a rotation rule manages, and about pending values that are left out
 */
@Json
public record TenantRestoreAnswer(Position to, Position seen, List<Change> changes, @OmitEmpty String next,
    @Nullable ErrorCode err, @OmitEmpty List<String> warnings) {

  /**
   * One secret.
   *
   * @param now the current version; 0 for none
   * @param then the current version at the restore point; 0 for none
   * @param written the version that the restore wrote; 0 for none
   * @param why the reason if it is left unchanged; otherwise empty
   */
  @Json
  public record Change(String path, long now, long then, Becomes becomes, @OmitEmpty long written,
      @OmitEmpty String why) {}

  /** What the restore does to a secret. */
  public enum Becomes {
    /** Writes a new version with the earlier values. */
    WRITE("write"),
    /** Deletes its versions, because none was readable then; {@code undelete} restores them. */
    DELETE("delete"),
    /** Left unchanged: the earlier values are gone. */
    LOST("lost"),
    /** Left unchanged: it was modified concurrently, is no longer bound to the same workload, or a rotation needs it. */
    CONFLICT("conflict");

    private final String wire;

    Becomes(String wire) {
      this.wire = wire;
    }

    /** The string used in responses. */
    public String wire() {
      return wire;
    }

    /** Reads {@link #wire}; throws {@link IllegalArgumentException} for any other word. */
    public static Becomes fromWire(String word) {
      return Arrays.stream(values()).filter(becomes -> becomes.wire.equals(word)).findFirst()
          .orElseThrow(() -> new IllegalArgumentException("unknown value '" + word + "' in field 'becomes'"));
    }
  }
}
