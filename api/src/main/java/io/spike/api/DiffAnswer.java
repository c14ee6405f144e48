package io.spike.api;

import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Answer to {@link DiffRequest}.
 *
 * @param from the position that counts as the first moment
 * @param to the same of the second; the following pages are to ask for it
 * @param differences by what they are about, in the order of the log; a thing may come again on the next page
 * @param next where the next page goes on; 0 where this is the last
 * @param err null on success
 * @param gaps what the result leaves out; empty if it is complete
 */
@Json
public record DiffAnswer(Position from, Position to, List<Difference> differences, @OmitEmpty long next,
    @Nullable ErrorCode err, @OmitEmpty List<AuditGap> gaps) {

  /** Copies the lists. */
  public DiffAnswer {
    differences = List.copyOf(differences);
    gaps = List.copyOf(gaps);
  }

  /** A complete result. */
  public DiffAnswer(Position from, Position to, List<Difference> differences, long next, @Nullable ErrorCode err) {
    this(from, to, differences, next, err, List.of());
  }
}
