/** Continuous backup: ships committed changes to the backup target, and knows which of them are safe. */
@NullMarked
package io.spike.nexus.shipping;

import org.jspecify.annotations.NullMarked;
