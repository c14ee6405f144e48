@NullMarked
package io.spike.nexus.watch;

import org.jspecify.annotations.NullMarked;
