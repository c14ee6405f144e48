package io.spike.nexus;

import io.spike.api.wire.AuditStream;
import io.spike.identity.SvidSource;
import io.spike.nexus.config.NexusConfig;
import io.spike.nexus.log.LogWriter;
import io.spike.store.EventStore;
import io.spike.store.policy.PolicyCommand;
import io.spike.store.policy.PolicyText;
import io.spike.store.proposal.Caller;
import io.spike.store.proposal.Mutation;
import java.io.IOException;
import java.time.Instant;
import java.time.InstantSource;
import java.util.List;
import java.util.OptionalLong;
import org.jspecify.annotations.NullMarked;

/** Gives the CLI's tests the package-private way to start a node that stands for an earlier release. */
@NullMarked
public final class EarlierNodes {

  private EarlierNodes() {}

  /** The node accepts secrets without an export of the recovery shards, and leaves its log uncompacted. */
  public static NexusNode start(NexusConfig config, SvidSource identity, AuditStream audit, int maxFeatureLevel)
      throws IOException {
    NexusNode node = NexusNode.start(config, identity, audit, maxFeatureLevel, settings -> settings,
        InstantSource.system());
    node.liftFirstSecretGuard();
    node.leaveAuditStorageUnchanged();
    return node;
  }

  /** Writes a policy without any check of its patterns. */
  public static void storePolicy(NexusNode node, String tenant, String name, PolicyText text) throws Exception {
    EventStore store = node.store();
    int number = store.tenants().number(tenant).orElseThrow();
    new LogWriter(store, node.raft()::submit, Instant::now).write(name,
        List.of(Mutation.of(name, new PolicyCommand.WritePolicy(OptionalLong.empty()), text.encode())),
        Instant.now().plusSeconds(60), _ -> new LogWriter.Authorized(number, new Caller("spiffe://a/earlier", "", "")));
  }
}
