package io.spike.api;

/**
 * {@code POST /v1/audit/diff}, answered by a {@link DiffAnswer}: what changed between two moments.
 *
 * @param from a position or an instant, as {@link AsOf} reads them
 * @param to the same; empty for now
 * @param next the {@code next} of the page before; 0 for the first
 */
@Json
public record DiffRequest(String from, @OmitEmpty String to, @OmitEmpty long next) {}
