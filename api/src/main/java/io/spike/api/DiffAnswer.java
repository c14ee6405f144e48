package io.spike.api;

import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The response to a {@link DiffRequest}.
 *
 * @param from the resolved start position
 * @param to the resolved end position; pass it when requesting later pages
 * @param differences one per subject, in log order; a subject may appear again on the next page
 * @param next where the next page begins; 0 for the last
 * @param err null on success
 * @param gaps what the result leaves out; empty if it is complete
 */
@Json
public record DiffAnswer(Position from, Position to, List<Difference> differences, @OmitEmpty long next,
    @Nullable ErrorCode err, @OmitEmpty List<AuditGap> gaps) {

  public DiffAnswer {
    differences = List.copyOf(differences);
    gaps = List.copyOf(gaps);
  }
}
