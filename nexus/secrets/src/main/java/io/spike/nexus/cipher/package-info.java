/**
 * Encryption as a service, and the import of keys from a Go deployment.
 *
 * <p>A large ciphertext goes through an unlinked file, because no plaintext may be released before the tag at its end
 * is verified. Responding while the request is still arriving would deadlock clients that do not read while they send,
 * and a format with a tag per chunk would be unreadable to Go SPIKE.
 */
@NullMarked
package io.spike.nexus.cipher;

import org.jspecify.annotations.NullMarked;
