/** Key management: initialization, sealing and unsealing, recovery, rotation, and the Keepers' shards. */
@NullMarked
package io.spike.nexus.seal;

import org.jspecify.annotations.NullMarked;
