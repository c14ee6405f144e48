package io.spike.api;

/**
 * A range of a text in UTF-8.
 *
 * @param offset the number of bytes before it
 * @param length the number of its bytes
 */
@Json
public record ByteRange(long offset, long length) {}
