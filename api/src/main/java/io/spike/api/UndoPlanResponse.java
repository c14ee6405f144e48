package io.spike.api;

import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * A page of the secrets that the selected changes affected, in order.
 *
 * @param checked how many secrets were examined
 * @param unchecked the secrets whose metadata the caller may not read, and the folders of sealed or suspended tenants
 * @param warnings about changes that the plan leaves out
 * @param next the cursor for the next page; empty for the last
 * @param err null on success
 */
@Json
public record UndoPlanResponse(List<UndoStep> steps, long checked, List<String> unchecked, List<String> warnings,
    @OmitEmpty String next, @Nullable ErrorCode err) {}
