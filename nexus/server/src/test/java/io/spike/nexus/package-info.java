/** Tests of the server with real components in this JVM: nodes, Keepers, Raft and mTLS. */
@NullMarked
package io.spike.nexus;

import org.jspecify.annotations.NullMarked;
