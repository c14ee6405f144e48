package io.spike.nexus.cipher;

import java.io.InputStream;

/**
 * A ciphertext or plaintext of {@code length} bytes that is too large to buffer. The consumer closes the stream, which
 * frees the temporary file behind it.
 */
public record Blob(long length, InputStream bytes) {}
