package io.spike.raft.recovery;

import io.spike.raft.history.History;
import io.spike.raft.peer.AdmissionRequest;
import io.spike.raft.peer.HistoryReport;
import io.spike.raft.peer.PeerBroadcast;
import io.spike.raft.peer.PeerBroadcast.Response;
import io.spike.raft.peer.PeerRpc;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Obtains the leader's approval for a node with an empty or corrupt directory to join the cluster. The approval names
 * the node's generation, which makes its Raft ID differ from its predecessor's. Blocks; one thread at a time.
 */
public final class AdmissionClient {

  private static final Logger LOG = LoggerFactory.getLogger(AdmissionClient.class);
  /** How often listening peers are asked whether a group exists, before this node starts without their response. */
  private static final int MAX_ATTEMPTS = 15;

  /**
   * A leader's approval.
   *
   * @param generation the generation to start as; 0 for a first start
   * @param history the ID of the group's Raft log
   */
  public record Approval(int generation, History history) {}

  private final PeerBroadcast peers;
  private final AdmissionRequest request;
  private List<String> loggedRefusals = List.of();
  private List<String> peersWithGroup = List.of();

  public AdmissionClient(PeerBroadcast peers, AdmissionRequest request) {
    this.peers = peers;
    this.request = request;
  }

  /**
   * Asks an existing group who a node with an empty directory is: a late starter, a member that lost its directory, or not a member
   * yet. Empty if no peer knows of a group, so that this is a new one.
   */
  public Optional<Approval> requestForEmptyNode() throws IOException {
    if (!groupExists()) {
      return Optional.empty();
    }
    // An older cluster does not support the request, and identifies a node only by its settings.
    if (peers.request(PeerRpc.Kind.BEGIN, new byte[0]).stream().allMatch(AdmissionClient::isUnsupported)) {
      return Optional.empty();
    }
    while (true) {
      Optional<Approval> approval = requestApproval(PeerRpc.Kind.BEGIN);
      if (approval.isPresent() || groupWasErased()) {
        return approval;
      }
      StoreRebuild.sleepBeforeRetry();
    }
  }

  /** Repeats a request of this kind until a leader approves it. */
  public Approval awaitApproval(PeerRpc.Kind kind) throws IOException {
    while (true) {
      Optional<Approval> approval = requestApproval(kind);
      if (approval.isPresent()) {
        return approval.get();
      }
      StoreRebuild.sleepBeforeRetry();
    }
  }

  /** Waits for every listening peer, since a busy machine may respond slowly. */
  private boolean groupExists() throws IOException {
    for (int attempt = 1;; attempt++) {
      List<Response> responses = peers.request(PeerRpc.Kind.VOTERS, new byte[0]);
      peersWithGroup = responses.stream().filter(AdmissionClient::knowsGroup).map(Response::peer).toList();
      if (!peersWithGroup.isEmpty()) {
        return true;
      }
      List<String> unresponsivePeers = responses.stream().filter(response -> !response.granted()).map(Response::peer)
          .filter(peers::isListening).toList();
      if (unresponsivePeers.isEmpty() || attempt == MAX_ATTEMPTS) {
        return false;
      }
      LOG.info("node {} is waiting for a response from {} to determine whether a cluster already exists",
          request.node().name(), unresponsivePeers);
      StoreRebuild.sleepBeforeRetry();
    }
  }

  /** Whether the peers that had a group are back without one, as when an operator has emptied them in order to restore a backup. */
  private boolean groupWasErased() {
    List<Response> responses = peers.request(PeerRpc.Kind.VOTERS, new byte[0]);
    return responses.stream().noneMatch(AdmissionClient::knowsGroup) && responses.stream()
        .filter(response -> peersWithGroup.contains(response.peer())).allMatch(Response::granted);
  }

  private static boolean knowsGroup(Response voters) {
    return voters.granted() && voters.content().length > 0;
  }

  private static boolean isUnsupported(Response response) {
    return response.refusal().equals(PeerRpc.UNSUPPORTED_KIND_MESSAGE);
  }

  private Optional<Approval> requestApproval(PeerRpc.Kind kind) {
    List<String> refusals = new ArrayList<>();
    for (Response response : peers.request(kind, request.encode())) {
      if (response.granted() && response.content().length == Integer.BYTES) {
        int generation = ByteBuffer.wrap(response.content()).getInt();
        return fetchHistory(response.peer(), generation).map(history -> new Approval(generation, history));
      }
      refusals.add("node " + response.peer() + ": " + response.refusal());
    }
    if (!refusals.equals(loggedRefusals)) {
      LOG.warn("node {} is waiting for the leader's approval to rejoin ({}); {}", request.node(), request.reason(),
          String.join("; ", refusals));
      loggedRefusals = refusals;
    }
    return Optional.empty();
  }

  /** Empty if the leader has stopped responding. */
  private Optional<History> fetchHistory(String leader, int generation) {
    Response response = peers.request(leader, PeerRpc.Kind.HISTORY, new byte[0]);
    if (isUnsupported(response)) {
      return Optional.of(generation > 0 ? History.UNIDENTIFIED : History.empty());
    }
    return response.granted() ? Optional.of(HistoryReport.decode(response.content()).history()) : Optional.empty();
  }
}
