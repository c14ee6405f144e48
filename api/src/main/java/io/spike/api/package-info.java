/** The wire contract: requests, responses, error codes and routes. */
@NullMarked
package io.spike.api;

import org.jspecify.annotations.NullMarked;
