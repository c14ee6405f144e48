/** Development only: {@code spike dev}, which runs a local cluster, and the last build step of the distribution. */
@NullMarked
package io.spike.dev;

import org.jspecify.annotations.NullMarked;
