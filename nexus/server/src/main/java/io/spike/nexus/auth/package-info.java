/** Authenticates requests by certificate, token or JWT-SVID, and exchanges JWTs of trusted issuers for tokens. */
@NullMarked
package io.spike.nexus.auth;

import org.jspecify.annotations.NullMarked;
