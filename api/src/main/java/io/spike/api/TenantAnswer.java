package io.spike.api;

import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The response to any tenant operation.
 *
 * @param tenants the requested tenant in its current state, or all tenants sorted by name
 */
@Json
public record TenantAnswer(List<TenantDetails> tenants, @Nullable ErrorCode err) {}
