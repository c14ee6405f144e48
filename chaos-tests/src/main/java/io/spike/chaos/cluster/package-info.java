/** A cluster of real servers, with its network, disks and identities, on either back end. */
@NullMarked
package io.spike.chaos.cluster;

import org.jspecify.annotations.NullMarked;
