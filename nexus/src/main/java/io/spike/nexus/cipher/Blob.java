package io.spike.nexus.cipher;

import java.io.InputStream;

/**
 * Streamed bytes.
 *
 * @param length the size in bytes
 * @param bytes closed by the consumer, which frees their spool slot
 */
public record Blob(long length, InputStream bytes) {}
