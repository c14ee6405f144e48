/** Configuration, startup and shutdown of a server process, shared by Keeper, Nexus and the sync controller. */
@NullMarked
package io.spike.server;

import org.jspecify.annotations.NullMarked;
