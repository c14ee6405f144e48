package io.spike.nexus;

import io.spike.api.wire.AuditStream;
import io.spike.identity.SvidSource;
import io.spike.nexus.config.NexusConfig;
import java.io.IOException;
import java.time.InstantSource;
import org.jspecify.annotations.NullMarked;

/** Gives the CLI's tests the package-private way to start a node that stands for an earlier release. */
@NullMarked
public final class EarlierNodes {

  private EarlierNodes() {}

  /** The node accepts secrets without an export of the recovery shards. */
  public static NexusNode start(NexusConfig config, SvidSource identity, AuditStream audit, int maxFeatureLevel)
      throws IOException {
    NexusNode node = NexusNode.start(config, identity, audit, maxFeatureLevel, settings -> settings,
        InstantSource.system());
    node.liftFirstSecretGuard();
    return node;
  }
}
