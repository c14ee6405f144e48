/** A plain HTTP client without retries, so that the history shows every attempt as it happened. */
@NullMarked
package io.spike.chaos.http;

import org.jspecify.annotations.NullMarked;
