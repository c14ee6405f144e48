/** Black-box tests: real processes, started by {@code ./spike} and accessed through public clients. */
@NullMarked
package io.spike.chaos;

import org.jspecify.annotations.NullMarked;
