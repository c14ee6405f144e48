/** Encryption with named, versioned keys, which the Vault API serves as the transit engine. */
@NullMarked
package io.spike.nexus.transit;

import org.jspecify.annotations.NullMarked;
