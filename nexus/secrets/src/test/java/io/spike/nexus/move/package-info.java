@NullMarked
package io.spike.nexus.move;

import org.jspecify.annotations.NullMarked;
