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
  private volatile boolean abandoned;
  /** The last term in which this node chose a token; guarded by this. */
  private long tokenTerm = -1;

  /** Saves {@code found} unless the file already holds it. */
  public LocalHistory(String node, HistoryFile file, Content found) throws IOException {
    this.node = node;
    this.file = file;
    this.content = found;
    if (!file.read().equals(Optional.of(found))) {
      file.write(found);
    }
  }

  public History current() {
    return content.history();
  }

  /**
   * Why a request from a node of history {@code theirs} must be refused; empty if it may be handled.
   *
   * @param theirs null for an older version, or for a node that is waiting to join
   */
  public Optional<String> refusal(@Nullable History theirs) {
    History own = current();
    if (abandoned) {
      return Optional.of("node " + node + " has no data and is restarting to join the cluster that has");
    }
    if (theirs == null || own.matches(theirs)) {
      return Optional.empty();
    }
    return Optional.of("node " + node + " belongs to another history: "
        + (!own.hasData() ? "it has no data" : theirs.hasData() ? "it has different data" : "only it has data"));
  }

  /** As {@link #refusal}, for a request that can change this node's vote or log. */
  public Optional<String> refusalOfRaftRequest(@Nullable History theirs) {
    return theirs == null && content.required()
        ? Optional.of("node " + node + " belongs to another history: all of its members run a newer version")
        : refusal(theirs);
  }

  /**
   * Takes over a leader's history before this node accepts its entries.
   *
   * @param leader null for an older version
   * @param sendsData whether the request brings proposals or a snapshot; evaluated only for an older version
   * @return why the request must be refused; empty if it may be handled
   */
  public Optional<String> follow(@Nullable History leader, BooleanSupplier sendsData) throws IOException {
    if (!current().origin().isEmpty()) {
      return refusalOfRaftRequest(leader);
    }
    synchronized (this) {
      Optional<String> refusal = refusalOfRaftRequest(leader);
      if (refusal.isEmpty()) {
        save(followed(leader, sendsData));
      }
      return refusal;
    }
  }

  private History followed(@Nullable History leader, BooleanSupplier sendsData) {
    History own = current();
    if (own.hasData()) {
      return leader != null && own.origin().isEmpty() && leader.hasData() && !leader.equals(History.UNIDENTIFIED)
          ? leader
          : own;
    }
    if (leader == null) {
      return sendsData.getAsBoolean() ? History.UNIDENTIFIED : own;
    }
    return leader;
  }

  /**
   * The history with which this node leads in {@code term}. A group without data gets a new token in every term. Otherwise a node
   * that stopped before the first proposal could pass the real token on to nodes that have lost their disks.
   *
   * @param logHasData whether this node's Raft log holds a proposal; other nodes may then have applied it under the current token
   */
  public History lead(long term, BooleanSupplier logHasData) throws IOException {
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
      save(new Content(own.origin().isEmpty() ? replica.origin().map(own::withOrigin).orElse(own) : own,
          replica.allMembersSendHistory()));
    }
  }

  /**
   * Stops taking part in this node's group if it has no data and {@code other} is a different history that has.
   *
   * @return whether this call did so; the node must then restart
   */
  public synchronized boolean abandonFor(History other) {
    if (abandoned || current().hasData() || current().matches(other)) {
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
