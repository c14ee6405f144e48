/**
 * Key material: its storage in memory ({@link io.spike.store.crypto.SecretBytes}), key derivation and encryption.
 *
 * <p>Key bytes never appear in logs, output or exceptions.
 */
@NullMarked
package io.spike.store.crypto;

import org.jspecify.annotations.NullMarked;
