/** Tests of the keeper module. */
@NullMarked
package io.spike.keeper.sealer;

import org.jspecify.annotations.NullMarked;
