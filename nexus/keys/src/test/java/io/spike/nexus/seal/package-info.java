@NullMarked
package io.spike.nexus.seal;

import org.jspecify.annotations.NullMarked;
