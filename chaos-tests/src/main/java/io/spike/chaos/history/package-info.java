/** What a run observed. Times are nanoseconds since the start of the run, from one monotonic clock. */
@NullMarked
package io.spike.chaos.history;

import org.jspecify.annotations.NullMarked;
