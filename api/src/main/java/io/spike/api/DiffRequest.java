package io.spike.api;

/**
 * Requests the changes between two points in time: {@code POST /v1/audit/diff}, which returns a {@link DiffAnswer}.
 *
 * @param from a position or an instant, in {@link AsOf} syntax
 * @param to likewise; empty for now
 * @param next {@code next} of the previous page; 0 for the first
 */
@Json
public record DiffRequest(String from, @OmitEmpty String to, @OmitEmpty long next) {}
