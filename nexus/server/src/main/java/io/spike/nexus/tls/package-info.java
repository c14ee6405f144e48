/**
 * Adapters through which the JDK's TLS uses Bouncy Castle's faster elliptic curve arithmetic.
 *
 * <p>It serves only steps without a long-term private key, because its P-256 code is not constant-time. The provider is
 * installed late, because the AOT cache omits Bouncy Castle's signed jar, and loading it would slow down recovery.
 */
@NullMarked
package io.spike.nexus.tls;

import org.jspecify.annotations.NullMarked;
