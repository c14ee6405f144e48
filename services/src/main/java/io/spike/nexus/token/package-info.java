/** Tokens, for clients that cannot present a certificate with each request. */
@NullMarked
package io.spike.nexus.token;

import org.jspecify.annotations.NullMarked;
