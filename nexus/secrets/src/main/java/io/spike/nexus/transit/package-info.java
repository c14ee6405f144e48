/**
 * Encryption with named, versioned keys, which the Vault API serves as the transit engine.
 *
 * <p>The policy path of a key at another mount is {@code @sops/decrypt:orders}, so that a pattern for all keys of
 * {@code transit/}, or for one key name, does not reach it. No policy allows an import, because a key's manager could
 * otherwise plant a key that it knows.
 */
@NullMarked
package io.spike.nexus.transit;

import org.jspecify.annotations.NullMarked;
