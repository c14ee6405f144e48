/** Adapters through which the JDK's TLS uses Bouncy Castle's faster elliptic curve arithmetic (ADR-0082). */
@NullMarked
package io.spike.nexus.tls;

import org.jspecify.annotations.NullMarked;
