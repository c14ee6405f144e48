@NullMarked
package io.spike.nexus.journal;

import org.jspecify.annotations.NullMarked;
