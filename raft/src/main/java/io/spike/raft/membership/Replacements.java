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
 * Answers nodes that hold nothing, or must not use what they hold: the leader decides by {@link ChangeRules}, every node remembers
 * who asked, so that a node which waits shows in the status of any other. Thread-safe.
 *
 * <p>Consent leaves no trace: it says that the group can do without what the asker holds, which stays so for as long as the
 * asker's id is not in use again. The change of the voters, once the asker is back, is what the log records.
 */
public final class Replacements {

  private static final Logger LOG = LoggerFactory.getLogger(Replacements.class);
  /** Askers ask every second; this long after the last time it is taken to have given up. */
  private static final long FORGET_NANOS = TimeUnit.SECONDS.toNanos(10);

  private record Noted(String text, long at) {}

  /**
   * An asker that waits.
   *
   * @param term in which it asked first
   * @param at when, {@link System#nanoTime}
   * @param end of the log then
   */
  private record Asked(PeerName who, long term, long at, long end) {}

  private final Changes changes;
  private final LeaderView group;
  private final BooleanSupplier blank;
  private final Map<String, Noted> noted = new ConcurrentHashMap<>();
  private final Map<String, Asked> asking = new ConcurrentHashMap<>();

  /** @param blank whether nothing was ever written to the group, so that whoever comes late has missed nothing */
  public Replacements(Changes changes, BooleanSupplier blank) {
    this.changes = changes;
    this.group = changes.group();
    this.blank = blank;
  }

  /** Why the node of this name waits to be replaced, one sentence; empty when it did not ask lately. */
  public Optional<String> waiting(String name) {
    return Optional.ofNullable(noted.get(name)).filter(note -> System.nanoTime() - note.at < FORGET_NANOS)
        .map(Noted::text);
  }

  /**
   * Who a node is whose directory is empty: i32, its generation. A member that lost its directory gets the next one, by the same rules
   * as one that gives up what it holds; one that is no member gets one that nobody of its name can have had.
   */
  public CompletableFuture<byte[]> begin(byte[] content) {
    AdmissionRequest request;
    try {
      request = AdmissionRequest.decode(content);
    } catch (UnavailableException e) {
      return CompletableFuture.failedFuture(e);
    }
    if (!group.leads()) {
      return Changes.refused("this node does not lead");
    }
    Optional<PeerName> known = voter(group.voters().current(), request.who().name());
    if (known.isEmpty()) {
      return generation((int) Math.clamp(group.committed(), 1, Integer.MAX_VALUE));
    }
    return blank.getAsBoolean()
        ? generation(known.get().generation())
        : giveUp(new AdmissionRequest(known.get(), request.reason()).encode());
  }

  private static CompletableFuture<byte[]> generation(int number) {
    return CompletableFuture.completedFuture(ByteBuffer.allocate(Integer.BYTES).putInt(number).array());
  }

  /** Consent to give up everything: i32, the generation to come back as; fails with {@link UnavailableException}. */
  public CompletableFuture<byte[]> giveUp(byte[] content) {
    return decide(content, this::mayHold, ChangeRules::mayGiveUp, (request, view) -> {
      int next = ChangeRules.next(request.who(), view);
      LOG.warn("node {} may be replaced by its generation {}: {}", request.who(), next, request.reason());
      return generation(next);
    });
  }

  /** Starts to take the asker in, in the place of its predecessor; fails with {@link UnavailableException}. */
  public CompletableFuture<byte[]> join(byte[] content) {
    try {
      String name = AdmissionRequest.decode(content).who().name();
      if (voter(group.voters().current(), name).isEmpty()) {
        // Those that have no predecessor ask, too, since they do not know; the members need not be asked for that.
        return Changes.refused("there is no member '" + name + "'");
      }
    } catch (UnavailableException e) {
      return CompletableFuture.failedFuture(e);
    }
    return decide(content, _ -> group.committed(), ChangeRules::mayJoin, (request, view) -> {
      PeerName old = voter(group.voters().current(), request.who().name()).orElseThrow();
      CompletableFuture<byte[]> change = changes.begin("node " + request.who() + " takes the place of " + old, old,
          request.who(), changes.address(request.who().name()).orElseThrow());
      // It takes as long as the asker needs to catch up; what was refused is known at once.
      return change.isDone() ? change : CompletableFuture.completedFuture(new byte[0]);
    });
  }

  /**
   * Raft index of the last entry that the asker may have a copy of: the end of the log when it asked first. It does not
   * move while the asker waits, since a follower that is a little behind a busy leader would never get there; all that came
   * later was committed without the asker, which has not answered this leader since.
   */
  private long mayHold(PeerName who) {
    long term = group.term();
    // In this order: what is answered from here on is noticed, what was before is in the log.
    long now = System.nanoTime();
    Asked fresh = new Asked(who, term, now, group.end());
    if (changes.address(who.name()).isEmpty()) {
      return fresh.end;
    }
    return asking.compute(who.name(), (_, before) -> before != null && before.who.equals(who) && before.term == term
        && silentSince(before) ? before : fresh).end;
  }

  private boolean silentSince(Asked asked) {
    Optional<PeerName> voter = voter(group.voters().current(), asked.who.name());
    return voter.isPresent() && group.silence(voter.get()).orElse(0) > System.nanoTime() - asked.at;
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
    AdmissionRequest heard = request;
    note(heard, "no leader has answered yet");
    if (!group.leads()) {
      return Changes.refused("this node does not lead");
    }
    return changes.look(needed.applyAsLong(heard.who())).thenCompose(view -> {
      Optional<String> no = rule.apply(heard.who(), view);
      if (no.isPresent()) {
        note(heard, no.get());
        return Changes.refused(no.get());
      }
      return consent.apply(heard, view);
    });
  }

  private void note(AdmissionRequest request, String answer) {
    noted.put(request.who().name(),
        new Noted("asks to be replaced, since " + request.reason() + "; waits, since " + answer, System.nanoTime()));
  }
}
