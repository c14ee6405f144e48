/**
 * Trusted issuers: their definitions, their signing keys, and the mapping from claims to SPIFFE IDs.
 *
 * <p>Trust in a provider is derived from the current issuers at each login and is never stored, so the defense against
 * mix-up attacks also covers restored issuers. Groups are recorded in the log instead of in tokens, because audit
 * reports need them when no token is at hand.
 *
 * <p>AppRole is a type of issuer, so that identity rules, blocks and reports have one implementation. A role's secret
 * IDs are spread over 256 records, because records can be neither listed nor removed. A fast hash suffices for them: a
 * generated one has 122 random bits.
 */
@NullMarked
package io.spike.nexus.issuer;

import org.jspecify.annotations.NullMarked;
