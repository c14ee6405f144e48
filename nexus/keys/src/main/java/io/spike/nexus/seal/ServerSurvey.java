package io.spike.nexus.seal;

import io.spike.api.cluster.NodeSurvey;
import io.spike.api.cluster.ServerReport;
import io.spike.api.wire.BadMessageException;
import io.spike.api.wire.Codecs;
import io.spike.identity.Roles;
import io.spike.identity.SvidSource;
import io.spike.keeper.KeeperClient;
import io.spike.keeper.ServerReports;
import io.spike.raft.RaftNode;
import java.time.Duration;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;

/** Asks every member what it trusts, and what its Keepers report. Thread-safe. */
public record ServerSurvey(RaftNode raft, KeeperClient keepers, SvidSource identity, Roles roles) {

  private static final byte[] REQUEST = {112};
  /** Both stay below the time after which a client tries another node. */
  private static final Duration KEEPER_TIMEOUT = Duration.ofMillis(2500);
  private static final Duration PEER_TIMEOUT = Duration.ofMillis(3500);

  /** One result for each member, by name, also if it does not respond. */
  public List<NodeSurvey> run() throws InterruptedException {
    String self = raft.status().self();
    Map<String, CompletableFuture<NodeSurvey>> results = new TreeMap<>();
    raft.members().stream().filter(name -> !name.equals(self)).forEach(name -> results.put(name, ask(name)));
    results.put(self, CompletableFuture.completedFuture(surveyOwn()));
    return results.values().stream().map(CompletableFuture::join).toList();
  }

  private CompletableFuture<NodeSurvey> ask(String name) {
    return raft.runTaskOnNewConnection(name, REQUEST, PEER_TIMEOUT).thenApply(ServerSurvey::decode)
        .exceptionally(_ -> new NodeSurvey(ServerReport.failed(name, name + " does not respond, or its certificate is "
            + "not trusted; repair it, or run 'spike operator members remove " + name + "'"), List.of()));
  }

  private static NodeSurvey decode(byte[] response) {
    try {
      return Codecs.of(NodeSurvey.class).decode(response);
    } catch (BadMessageException e) {
      throw new IllegalStateException("a node sent a malformed survey", e);
    }
  }

  private NodeSurvey surveyOwn() throws InterruptedException {
    return new NodeSurvey(ServerReports.of(identity.current(), roles, "").withName(raft.status().self()),
        keepers.fetchReports(KEEPER_TIMEOUT));
  }

  public static boolean isPeerRequest(byte[] task) {
    return Arrays.equals(task, REQUEST);
  }

  public byte[] handlePeerRequest() {
    try {
      return Codecs.of(NodeSurvey.class).encode(surveyOwn());
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw new IllegalStateException("the node is shutting down", e);
    }
  }
}
