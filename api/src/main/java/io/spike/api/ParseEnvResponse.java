package io.spike.api;

import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The assignments of a {@code .env} file.
 *
 * @param entries in file order; empty if the file is rejected
 * @param notices about lines that may not mean what their author expects; at most 100
 * @param rejection why the file is rejected, without its text; empty if it is valid
 * @param err null on success
 */
@Json
public record ParseEnvResponse(List<Entry> entries, List<String> notices, @OmitEmpty String rejection,
    @Nullable ErrorCode err) {

  /** One key with its last value. */
  @Json
  public record Entry(String key, String value) {

    /** Omits the value. */
    @Override
    public String toString() {
      return "Entry[" + key + "]";
    }
  }
}
