package io.spike.api;

import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The response to any issuer operation.
 *
 * @param issuers the requested issuer, or all issuers sorted by name; empty after a deletion
 */
@Json
public record IssuersAnswer(List<Issuer> issuers, @Nullable ErrorCode err) {}
