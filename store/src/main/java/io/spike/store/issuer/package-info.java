/** Trusted issuers, whose JWTs can be exchanged for tokens. */
@NullMarked
package io.spike.store.issuer;

import org.jspecify.annotations.NullMarked;
