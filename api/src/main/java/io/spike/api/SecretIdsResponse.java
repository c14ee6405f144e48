package io.spike.api;

import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * A role's secret IDs.
 *
 * @param roleId the role ID to log in with
 * @param secretIds those that are still valid, oldest first
 */
@Json
public record SecretIdsResponse(String roleId, List<SecretIdDetails> secretIds, @Nullable ErrorCode err) {}
