/**
 * Key management: initialization, sealing and unsealing, recovery, rotation, and the Keepers' shards.
 *
 * <p>A node obtains and checks the root key before it proposes the entry that unseals the cluster. The log can then
 * name who unsealed it, and never records an unseal that the Keepers could not serve.
 */
@NullMarked
package io.spike.nexus.seal;

import org.jspecify.annotations.NullMarked;
