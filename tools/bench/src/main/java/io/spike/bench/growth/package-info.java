/** Takes one node's store through many retention periods with an accelerated clock. */
@NullMarked
package io.spike.bench.growth;

import org.jspecify.annotations.NullMarked;
