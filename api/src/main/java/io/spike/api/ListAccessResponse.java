package io.spike.api;

import java.time.Instant;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Who has access to what.
 *
 * @param access {@code yes} if an entry is active; otherwise {@code unknown} if an entry is possible or there is a gap; otherwise {@code no}
 * @param entries the policies and built-in roles that reach the path, or any part of a folder, and the policies with which
 *     someone can obtain access
 * @param gaps why entries may be missing, as sentences without a final period
 * @param reads for a subject, the secrets there that it has read
 * @param auditGaps why reads, identities and times of last use may be missing
 * @param notes what else the reader should know, such as that nothing is stored at the path
 */
@Json
public record ListAccessResponse(@JsonField(oneOf = {
    "yes", "unknown", "no"}) String access, List<AccessEntry> entries,
    @OmitEmpty List<String> gaps, @OmitEmpty List<PastRead> reads, @OmitEmpty List<String> auditGaps,
    @OmitEmpty List<String> notes, @Nullable ErrorCode err) {

  public static final String YES = "yes";
  public static final String UNKNOWN = "unknown";
  public static final String NO = "no";

  /**
   * A secret whose values were read.
   *
   * @param path its full path
   * @param last the time of the last read
   */
  @Json
  public record PastRead(String path, Instant last) {}
}
