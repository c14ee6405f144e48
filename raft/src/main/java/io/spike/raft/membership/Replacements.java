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
public final class Replacements {

  private static final Logger LOG = LoggerFactory.getLogger(Replacements.class);
  /** Requesters retry every second; one is considered to have given up this long after its last request. */
  private static final long MAX_AGE_NANOS = TimeUnit.SECONDS.toNanos(10);

  private static final String NO_LEADER = "no leader has responded yet";

  private record WaitReason(String text, long at) {}

  /**
   * A waiting requester.
   *
   * @param term the term of its first request
   * @param at the time of that request, by {@link System#nanoTime}
   * @param end the end of the log at that time
   */
  private record Requester(PeerName node, long term, long at, long end) {}

  private final Changes changes;
  private final LeaderView group;
  private final BooleanSupplier blank;
  private final Map<String, WaitReason> waitReasons = new ConcurrentHashMap<>();
  private final Map<String, Requester> requesters = new ConcurrentHashMap<>();

  /** @param blank whether nothing was ever written to the group, so that a late node has missed nothing */
  public Replacements(Changes changes, BooleanSupplier blank) {
    this.changes = changes;
    this.group = changes.group();
    this.blank = blank;
  }

  /** One sentence on why the named node is waiting to be replaced; empty if it has not asked recently. */
  public Optional<String> waiting(String name) {
    return Optional.ofNullable(waitReasons.get(name)).filter(reason -> System.nanoTime() - reason.at < MAX_AGE_NANOS)
        .map(WaitReason::text);
  }

  /**
   * Returns the generation (i32) for a node with an empty directory. A member that lost its directory gets the next
   * one, by the same rules as one that discards its data; a non-member gets one that no node of its name can have had.
   */
  public CompletableFuture<byte[]> begin(byte[] content) {
    AdmissionRequest request;
    try {
      request = AdmissionRequest.decode(content);
    } catch (UnavailableException e) {
      return CompletableFuture.failedFuture(e);
    }
    Optional<PeerName> known = voter(group.voters().current(), request.node().name());
    if (!group.leads()) {
      if (known.isPresent()) {
        recordRefusal(request, NO_LEADER);
      }
      return Changes.refused("this node is not the leader");
    }
    if (known.isEmpty()) {
      return generation((int) Math.clamp(group.committed(), 1, Integer.MAX_VALUE));
    }
    return blank.getAsBoolean()
        ? generation(known.get().generation())
        : approveDiscard(new AdmissionRequest(known.get(), request.reason()).encode());
  }

  private static CompletableFuture<byte[]> generation(int number) {
    return CompletableFuture.completedFuture(ByteBuffer.allocate(Integer.BYTES).putInt(number).array());
  }

  /**
   * Consents to a node discarding its data, and returns its new generation (i32); fails with {@link
   * UnavailableException}.
   */
  public CompletableFuture<byte[]> approveDiscard(byte[] content) {
    return decide(content, this::lastIndexHeldBy, ChangeRules::checkDiscard, (request, view) -> {
      int next = ChangeRules.nextGeneration(request.node(), view);
      LOG.warn("approved replacing node {} with generation {}: {}", request.node(), next, request.reason());
      return generation(next);
    });
  }

  /** Starts replacing the requester's predecessor with the requester; fails with {@link UnavailableException}. */
  public CompletableFuture<byte[]> join(byte[] content) {
    try {
      String name = AdmissionRequest.decode(content).node().name();
      if (voter(group.voters().current(), name).isEmpty()) {
        // Nodes without a predecessor also ask, since they cannot know; refuse without querying the members.
        return Changes.refused("node '" + name + "' is not a member");
      }
    } catch (UnavailableException e) {
      return CompletableFuture.failedFuture(e);
    }
    return decide(content, _ -> group.committed(), ChangeRules::checkJoin, (request, view) -> {
      PeerName old = voter(group.voters().current(), request.node().name()).orElseThrow();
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
    Requester fresh = new Requester(node, term, now, group.lastIndex());
    if (changes.address(node.name()).isEmpty()) {
      return fresh.end;
    }
    return requesters.compute(node.name(),
        (_, before) -> before != null && before.node.equals(node) && before.term == term
            && isSilentSince(before) ? before : fresh).end;
  }

  private boolean isSilentSince(Requester requester) {
    Optional<PeerName> voter = voter(group.voters().current(), requester.node.name());
    return voter.isPresent() && group.silence(voter.get()).orElse(0) > System.nanoTime() - requester.at;
  }

  private static Optional<PeerName> voter(Set<String> voters, String name) {
    return voters.stream().map(PeerName::parse).filter(voter -> voter.name().equals(name)).findFirst();
  }

  private CompletableFuture<byte[]> decide(byte[] content, ToLongFunction<PeerName> needed,
      BiFunction<PeerName, ChangeRules.View, Optional<String>> rule,
      BiFunction<AdmissionRequest, ChangeRules.View, CompletableFuture<byte[]>> consent) {
    AdmissionRequest request;
    try {
      request = AdmissionRequest.decode(content);
    } catch (UnavailableException e) {
      return CompletableFuture.failedFuture(e);
    }
    AdmissionRequest decoded = request;
    recordRefusal(decoded, NO_LEADER);
    if (!group.leads()) {
      return Changes.refused("this node is not the leader");
    }
    return changes.collectView(needed.applyAsLong(decoded.node())).thenCompose(view -> {
      Optional<String> refusal = rule.apply(decoded.node(), view);
      if (refusal.isPresent()) {
        recordRefusal(decoded, refusal.get());
        return Changes.refused(refusal.get());
      }
      return consent.apply(decoded, view);
    });
  }

  private void recordRefusal(AdmissionRequest request, String refusal) {
    waitReasons.put(request.node().name(),
        new WaitReason("requested replacement because " + request.reason() + "; waiting because " + refusal,
            System.nanoTime()));
  }
}
