@NullMarked
package io.spike.nexus.admission;

import org.jspecify.annotations.NullMarked;
