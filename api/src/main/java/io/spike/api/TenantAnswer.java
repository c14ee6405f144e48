package io.spike.api;

import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The answer to whatever is done with tenants.
 *
 * @param tenants the one that was asked about, as it is now; or all, by name
 */
@Json
public record TenantAnswer(List<TenantDetails> tenants, @Nullable ErrorCode err) {}
