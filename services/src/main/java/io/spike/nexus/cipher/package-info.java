/** Encryption as a service, and the import of keys from a Go deployment. */
@NullMarked
package io.spike.nexus.cipher;

import org.jspecify.annotations.NullMarked;
