/**
 * Tokens, for clients that cannot present a certificate with each request.
 *
 * <p>No node knows which tokens exist. A token therefore repeats the cutoffs under which it was issued, and is invalid
 * under any other. Comparing its time of issue would need a margin for clock skew, which would also reject the next
 * login. For the same reason, a child names its ancestors, and an accessor contains its token's claims.
 */
@NullMarked
package io.spike.nexus.token;

import org.jspecify.annotations.NullMarked;
