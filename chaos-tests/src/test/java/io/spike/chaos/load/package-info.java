/** Client load during faults, and checks that no acknowledged write was lost or duplicated. */
@NullMarked
package io.spike.chaos.load;

import org.jspecify.annotations.NullMarked;
