/** Upgrades: when the feature level rises, and what an operator should review before it does. */
@NullMarked
package io.spike.nexus.upgrade;

import org.jspecify.annotations.NullMarked;
