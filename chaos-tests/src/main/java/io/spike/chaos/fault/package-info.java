/** The faults, and the seeded schedule that injects them. */
@NullMarked
package io.spike.chaos.fault;

import org.jspecify.annotations.NullMarked;
