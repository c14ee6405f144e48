package io.spike.api;

import java.util.List;
import org.jspecify.annotations.Nullable;

/** Policies sorted by name; null only on errors. SPIKE's own server fills in only the names. */
@Json
public record ListPoliciesAnswer(@Nullable List<PolicyDetails> policies, @Nullable ErrorCode err) {}
