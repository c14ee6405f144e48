package io.spike.raft.history;

import io.spike.raft.history.HistoryFile.Content;
import io.spike.store.log.Replica;
import java.io.IOException;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import org.apache.ratis.proto.RaftProtos.LogEntryProto;
import org.jspecify.annotations.Nullable;

/**
 * Holds a running node's {@link History}, the ID that tells its Raft log from that of a separately founded cluster, and
 * the rules by which it changes. Every change is on disk before the node acts on it. Thread-safe.
 */
public final class LocalHistory {

  private final String node;
  private final HistoryFile file;
  /** Written under this object's lock. */
  private volatile Content content;
  /** Whether this node has left its empty group for one that has data, and refuses all requests until it restarts. */
  private volatile boolean abandoned;
  /** The last term in which this node chose a new {@link History#token}; guarded by this. */
  private long tokenTerm = -1;

  /** Saves {@code initialContent} unless the file already holds it. */
  public LocalHistory(String node, HistoryFile file, Content initialContent) throws IOException {
    this.node = node;
    this.file = file;
    this.content = initialContent;
    if (!file.read().equals(Optional.of(initialContent))) {
      file.write(initialContent);
    }
  }

  public History current() {
    return content.history();
  }

  /**
   * Why a request from a node of history {@code senderHistory} must be refused; empty if it may be handled.
   *
   * @param senderHistory null for an older version, or for a node that is waiting to join
   */
  public Optional<String> findRefusal(@Nullable History senderHistory) {
    History own = current();
    if (abandoned) {
      return Optional.of("node " + node + " has no data and is restarting to join the cluster that has");
    }
    if (senderHistory == null || own.matches(senderHistory)) {
      return Optional.empty();
    }
    return Optional.of("node " + node + " belongs to another history: "
        + (!own.hasData() ? "it has no data" : senderHistory.hasData() ? "it has different data" : "only it has data"));
  }

  /** As {@link #findRefusal}, for a request that can change this node's vote or log. */
  public Optional<String> findRaftRequestRefusal(@Nullable History senderHistory) {
    return senderHistory == null && content.required()
        ? Optional.of("node " + node + " belongs to another history: all of its members run a newer version")
        : findRefusal(senderHistory);
  }

  /**
   * Takes over a leader's history before this node accepts its entries.
   *
   * @param leaderHistory null for an older version
   * @param sendsData whether the request brings proposals or a snapshot; evaluated only for an older version
   * @return why the request must be refused; empty if it may be handled
   */
  public Optional<String> adoptLeaderHistory(@Nullable History leaderHistory, BooleanSupplier sendsData)
      throws IOException {
    if (!current().historyId().isEmpty()) {
      return findRaftRequestRefusal(leaderHistory);
    }
    synchronized (this) {
      Optional<String> refusal = findRaftRequestRefusal(leaderHistory);
      if (refusal.isEmpty()) {
        save(historyToAdopt(leaderHistory, sendsData));
      }
      return refusal;
    }
  }

  private History historyToAdopt(@Nullable History leaderHistory, BooleanSupplier sendsData) {
    History own = current();
    if (own.hasData()) {
      return leaderHistory != null && own.historyId().isEmpty() && leaderHistory.hasData()
          && !leaderHistory.equals(History.UNIDENTIFIED)
              ? leaderHistory
              : own;
    }
    if (leaderHistory == null) {
      return sendsData.getAsBoolean() ? History.UNIDENTIFIED : own;
    }
    return leaderHistory;
  }

  /**
   * The history with which this node leads in {@code term}. A group without data gets a new token (its provisional ID)
   * in every term. Otherwise a node that stopped before the first proposal could pass the real token on to nodes that
   * have lost their disks.
   *
   * @param logHasData whether this node's Raft log holds a proposal; other nodes may then have applied it under the
   *     current token
   */
  public History historyForLeaderTerm(long term, BooleanSupplier logHasData) throws IOException {
    if (current().hasData()) {
      return current();
    }
    synchronized (this) {
      if (!current().hasData() && term > tokenTerm) {
        if (!logHasData.getAsBoolean()) {
          save(History.empty());
        }
        tokenTerm = term;
      }
      return current();
    }
  }

  /**
   * The history with which this node asks for votes. A proposal in its log may have been committed without its
   * knowledge, so nodes that have lost their disks since then must not elect it.
   */
  public History historyForElection(BooleanSupplier logHasData) {
    History own = current();
    return !own.hasData() && logHasData.getAsBoolean() ? own.withData() : own;
  }

  /** Call before a committed entry is applied, and so before it is acknowledged. */
  public void beforeApply(LogEntryProto entry) throws IOException {
    if (!current().hasData() && LogEntries.hasData(entry)) {
      synchronized (this) {
        save(current().withData());
      }
    }
  }

  /** Call after the replica has changed, on the thread that changed it. */
  public void afterApply(Replica replica) throws IOException {
    if (content.required()) {
      return;
    }
    synchronized (this) {
      History own = current();
      save(new Content(own.historyId().isEmpty() ? replica.historyId().map(own::withHistoryId).orElse(own) : own,
          replica.allMembersSendHistory()));
    }
  }

  /**
   * Stops taking part in this node's group if it has no data and {@code other} is a different, initialized history.
   *
   * @return whether this call did so; the node must then restart
   */
  public synchronized boolean abandonIfSupersededBy(History other) {
    if (abandoned || current().hasData() || !other.isInitialized() || current().matches(other)) {
      return false;
    }
    abandoned = true;
    return true;
  }

  private void save(History next) throws IOException {
    save(new Content(next, content.required()));
  }

  private void save(Content next) throws IOException {
    if (!next.equals(content)) {
      file.write(next);
      content = next;
    }
  }
}
