/** Tests of tokens that need no cluster. */
@NullMarked
package io.spike.nexus.token;

import org.jspecify.annotations.NullMarked;
