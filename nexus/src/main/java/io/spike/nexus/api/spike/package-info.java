/** SPIKE's API, byte for byte, and native extensions: routes, requests, order of checks, responses and errors. */
@NullMarked
package io.spike.nexus.api.spike;

import org.jspecify.annotations.NullMarked;
