package io.spike.api;

import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The non-secret marks that cover the requested rows, and none of the incident's other credentials.
 *
 * @param steps in the order in which to carry them out
 * @param refused for each row that no mark can cover, why; the steps leave these rows out
 * @param needsReason the names of the rows that look like credentials
 * @param next while the scan is running, the {@code after} with which to repeat the request; otherwise empty
 * @param err null on success
 */
@Json
public record MarkPlanResponse(List<MarkStep> steps, List<String> refused, List<String> needsReason,
    @OmitEmpty String next, @Nullable ErrorCode err) {}
