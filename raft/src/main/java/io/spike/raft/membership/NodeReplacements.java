package io.spike.raft.membership;

import io.spike.raft.model.UnavailableException;
import io.spike.raft.peer.AdmissionRequest;
import io.spike.raft.peer.PeerName;
import io.spike.raft.ratis.LeaderView;
import java.nio.ByteBuffer;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.function.BiFunction;
import java.util.function.BooleanSupplier;
import java.util.function.ToLongFunction;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Handles requests from nodes that lost their data, or must not use it, to rejoin as a new generation: the same name
 * with a new Raft ID. The leader decides by {@link ChangeRules}; every node remembers the requesters, so that a waiting
 * node shows in any node's status. Thread-safe.
 *
 * <p>Consent is not persisted. It means that the group can do without the requester's data, which stays true as long as
 * the requester's ID is not used again. The log records the membership change once the requester returns.
 */
public final class NodeReplacements {

  private static final Logger LOG = LoggerFactory.getLogger(NodeReplacements.class);
  /** Requesters retry every second; one is considered to have given up this long after its last request. */
  private static final long MAX_AGE_NANOS = TimeUnit.SECONDS.toNanos(10);

  private static final String NO_LEADER = "no leader has responded yet";

  private record WaitReason(String text, long recordedNanos) {}

  /**
   * A waiting requester.
   *
   * @param term the term of its first request
   * @param recordedNanos the time of that request, by {@link System#nanoTime}
   * @param logEndIndex the end of the log at that time
   */
  private record Requester(PeerName node, long term, long recordedNanos, long logEndIndex) {}

  private final MembershipChanges changes;
  private final LeaderView group;
  private final BooleanSupplier isGroupEmpty;
  private final Map<String, WaitReason> waitReasons = new ConcurrentHashMap<>();
  private final Map<String, Requester> requesters = new ConcurrentHashMap<>();

  /** @param isGroupEmpty whether nothing was ever written to the group, so that a late node has missed nothing */
  public NodeReplacements(MembershipChanges changes, BooleanSupplier isGroupEmpty) {
    this.changes = changes;
    this.group = changes.group();
    this.isGroupEmpty = isGroupEmpty;
  }

  /** One sentence on why the named node is waiting to be replaced; empty if it has not asked recently. */
  public Optional<String> findWaitReason(String name) {
    return Optional.ofNullable(waitReasons.get(name))
        .filter(reason -> System.nanoTime() - reason.recordedNanos < MAX_AGE_NANOS)
        .map(WaitReason::text);
  }

  /**
   * Returns the generation (i32) for a node with an empty directory. A member that lost its directory gets the next
   * one, by the same rules as one that discards its data; a non-member gets one that no node of its name can have had.
   */
  public CompletableFuture<byte[]> assignGeneration(byte[] content) {
    AdmissionRequest request;
    try {
      request = AdmissionRequest.decode(content);
    } catch (UnavailableException e) {
      return CompletableFuture.failedFuture(e);
    }
    Optional<PeerName> existingVoter = findVoter(group.voters().current(), request.node().name());
    if (!group.isReadyLeader()) {
      if (existingVoter.isPresent()) {
        recordRefusal(request, NO_LEADER);
      }
      return MembershipChanges.failedWithRefusal("this node is not the leader");
    }
    if (existingVoter.isEmpty()) {
      return generationResponse((int) Math.clamp(group.commitIndex(), 1, Integer.MAX_VALUE));
    }
    return isGroupEmpty.getAsBoolean()
        ? generationResponse(existingVoter.get().generation())
        : approveDiscard(new AdmissionRequest(existingVoter.get(), request.reason()).encode());
  }

  private static CompletableFuture<byte[]> generationResponse(int number) {
    return CompletableFuture.completedFuture(ByteBuffer.allocate(Integer.BYTES).putInt(number).array());
  }

  /**
   * Consents to a node discarding its data, and returns its new generation (i32); fails with {@link
   * UnavailableException}.
   */
  public CompletableFuture<byte[]> approveDiscard(byte[] content) {
    return handleRequest(content, this::lastIndexHeldBy, ChangeRules::checkDiscard, (request, state) -> {
      int next = ChangeRules.nextGeneration(request.node(), state);
      LOG.warn("approved replacing node {} with generation {}: {}", request.node(), next, request.reason());
      return generationResponse(next);
    });
  }

  /** Starts replacing the requester's predecessor with the requester; fails with {@link UnavailableException}. */
  public CompletableFuture<byte[]> startReplacement(byte[] content) {
    try {
      String name = AdmissionRequest.decode(content).node().name();
      if (findVoter(group.voters().current(), name).isEmpty()) {
        // Nodes without a predecessor also ask, since they cannot know; refuse without querying the members.
        return MembershipChanges.failedWithRefusal("node '" + name + "' is not a member");
      }
    } catch (UnavailableException e) {
      return CompletableFuture.failedFuture(e);
    }
    return handleRequest(content, _ -> group.commitIndex(), ChangeRules::checkJoin, (request, state) -> {
      PeerName old = findVoter(group.voters().current(), request.node().name()).orElseThrow();
      CompletableFuture<byte[]> change = changes.begin("node " + request.node() + " is replacing " + old, old,
          request.node(), changes.address(request.node().name()).orElseThrow());
      // The change lasts until the requester has caught up, but a refusal is known immediately.
      return change.isDone() ? change : CompletableFuture.completedFuture(new byte[0]);
    });
  }

  /**
   * The last Raft index that the requester may have a copy of: the end of the log at its first request. It stays fixed
   * while the requester waits, since a follower that slightly lags a busy leader would never reach a moving target.
   * Later entries were committed without the requester, which has not responded to this leader since.
   */
  private long lastIndexHeldBy(PeerName node) {
    long term = group.term();
    // Order matters: later responses are detected, and earlier ones are covered by the log's end.
    long now = System.nanoTime();
    Requester newRequester = new Requester(node, term, now, group.lastIndex());
    if (changes.address(node.name()).isEmpty()) {
      return newRequester.logEndIndex;
    }
    return requesters.compute(node.name(),
        (_, previous) -> previous != null && previous.node.equals(node) && previous.term == term
            && isSilentSince(previous) ? previous : newRequester).logEndIndex;
  }

  private boolean isSilentSince(Requester requester) {
    Optional<PeerName> voter = findVoter(group.voters().current(), requester.node.name());
    return voter.isPresent()
        && group.nanosSinceLastResponse(voter.get()).orElse(0) > System.nanoTime() - requester.recordedNanos;
  }

  private static Optional<PeerName> findVoter(Set<String> voters, String name) {
    return voters.stream().map(PeerName::parse).filter(voter -> voter.name().equals(name)).findFirst();
  }

  private CompletableFuture<byte[]> handleRequest(byte[] content, ToLongFunction<PeerName> requiredIndex,
      BiFunction<PeerName, ChangeRules.GroupState, Optional<String>> rule,
      BiFunction<AdmissionRequest, ChangeRules.GroupState, CompletableFuture<byte[]>> onApproval) {
    AdmissionRequest request;
    try {
      request = AdmissionRequest.decode(content);
    } catch (UnavailableException e) {
      return CompletableFuture.failedFuture(e);
    }
    AdmissionRequest decoded = request;
    recordRefusal(decoded, NO_LEADER);
    if (!group.isReadyLeader()) {
      return MembershipChanges.failedWithRefusal("this node is not the leader");
    }
    return changes.collectGroupState(requiredIndex.applyAsLong(decoded.node())).thenCompose(state -> {
      Optional<String> refusal = rule.apply(decoded.node(), state);
      if (refusal.isPresent()) {
        recordRefusal(decoded, refusal.get());
        return MembershipChanges.failedWithRefusal(refusal.get());
      }
      return onApproval.apply(decoded, state);
    });
  }

  private void recordRefusal(AdmissionRequest request, String refusal) {
    waitReasons.put(request.node().name(),
        new WaitReason("requested replacement because " + request.reason() + "; waiting because " + refusal,
            System.nanoTime()));
  }
}
