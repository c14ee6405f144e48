/** Reaches nodes and Keepers at their last known addresses while DNS is down (ADR-0091). Internal to SPIKE. */
@NullMarked
package io.spike.identity.dns;

import org.jspecify.annotations.NullMarked;
