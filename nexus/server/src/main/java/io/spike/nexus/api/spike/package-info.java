/**
 * Go SPIKE's API, byte for byte, and this server's extensions: routes, requests, order of checks, responses and errors.
 */
@NullMarked
package io.spike.nexus.api.spike;

import org.jspecify.annotations.NullMarked;
