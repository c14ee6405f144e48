package io.spike.api;

/**
 * Lists rotation rules.
 *
 * @param prefix what paths must start with; empty for all
 * @param after {@code next} of the previous page; empty for the first
 */
@Json
public record ListRotationsRequest(@OmitEmpty String prefix, @OmitEmpty String after) {}
