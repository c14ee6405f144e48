package io.spike.api;

import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The grants that were removed. The subject can still have access in other ways, which a {@link ListAccessRequest} finds.
 *
 * @param removed the names of their policies
 * @param everGranted false if no such grant is known to have existed, as after a typing error
 */
@Json
public record RevokeAccessResponse(List<String> removed, boolean everGranted, @Nullable ErrorCode err) {}
