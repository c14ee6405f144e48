@NullMarked
package io.spike.nexus.inspect;

import org.jspecify.annotations.NullMarked;
