/** Tests of mount aliases that need no cluster. */
@NullMarked
package io.spike.nexus.mount;

import org.jspecify.annotations.NullMarked;
