/** Replaces the keys that an attacker has had, in a running cluster. */
@NullMarked
package io.spike.nexus.compromise;

import org.jspecify.annotations.NullMarked;
