/** The command line, the scenarios and the builds under test; see docs/guarantees/fault-testing.md. */
@NullMarked
package io.spike.chaos.run;

import org.jspecify.annotations.NullMarked;
