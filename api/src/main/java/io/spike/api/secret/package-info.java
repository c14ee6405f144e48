/** The rules for paths, attributes, quotas and ciphertexts that servers and clients share. */
@NullMarked
package io.spike.api.secret;

import org.jspecify.annotations.NullMarked;
