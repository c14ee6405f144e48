/** Trusted issuers: their definitions, their signing keys, and the mapping from claims to SPIFFE IDs. */
@NullMarked
package io.spike.nexus.issuer;

import org.jspecify.annotations.NullMarked;
