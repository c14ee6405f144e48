/** The people to whom recovery shards are encrypted: their registration and status. Never sees a shard. */
@NullMarked
package io.spike.nexus.holder;

import org.jspecify.annotations.NullMarked;
