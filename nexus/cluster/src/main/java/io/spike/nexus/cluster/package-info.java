/** Node and cluster status: peer reports, health, membership and the cluster report. */
@NullMarked
package io.spike.nexus.cluster;

import org.jspecify.annotations.NullMarked;
