@NullMarked
package io.spike.nexus.tenant;

import org.jspecify.annotations.NullMarked;
