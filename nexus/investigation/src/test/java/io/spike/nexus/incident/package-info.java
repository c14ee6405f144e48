@NullMarked
package io.spike.nexus.incident;

import org.jspecify.annotations.NullMarked;
