/** Configuration, startup and shutdown of a server process, shared by Keeper and Nexus. */
@NullMarked
package io.spike.keeper.process;

import org.jspecify.annotations.NullMarked;
