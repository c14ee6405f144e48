package io.spike.nexus.cipher;

import java.io.InputStream;

/** A stream of {@code length} bytes; the consumer closes it, which frees its spool slot. */
public record Blob(long length, InputStream bytes) {}
