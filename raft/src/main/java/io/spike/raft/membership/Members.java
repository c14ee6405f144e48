package io.spike.raft.membership;

import io.spike.raft.model.Member;
import io.spike.raft.peer.PeerClient;
import java.util.Collection;
import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Who is in the group, by Raft's configuration, and the connections to the others. The settings say whom to ask while this node
 * itself is not in the group. Thread-safe.
 *
 * <p>Where a node is: what it told itself since this one started counts most, then the settings, since they may be newer than the
 * log, then Raft's configuration, which has where it was when it joined.
 */
public final class Members implements AutoCloseable {

  private static final Logger LOG = LoggerFactory.getLogger(Members.class);

  private final String self;
  private final List<Member> settled;
  private final Function<Member, PeerClient> connection;
  private final Map<String, String> told = new ConcurrentHashMap<>();
  private final Map<String, Member> all = new ConcurrentSkipListMap<>();
  private final Map<String, PeerClient> clients = new ConcurrentSkipListMap<>();
  private final List<Consumer<PeerClient>> greeters = new CopyOnWriteArrayList<>();

  /**
   * Begins with those of the settings.
   *
   * @param self name of this node
   * @param connection makes a client, which opens nothing before it is asked, and then looks up {@link #address}
   */
  public Members(String self, List<Member> settled, Function<Member, PeerClient> connection) {
    this.self = self;
    this.settled = List.copyOf(settled);
    this.connection = connection;
    settled.forEach(this::add);
  }

  /** All of them by name, this node included; a view that follows. */
  public Map<String, Member> all() {
    return Collections.unmodifiableMap(all);
  }

  /** In the order of the settings, those that joined since behind them. */
  public List<Member> inOrder() {
    List<String> first = settled.stream().map(Member::id).toList();
    return Stream.concat(first.stream().map(all::get).filter(member -> member != null),
        all.values().stream().filter(member -> !first.contains(member.id()))).toList();
  }

  /** The connections to the others, by name; a view that follows. */
  public Map<String, PeerClient> clients() {
    return Collections.unmodifiableMap(clients);
  }

  /** The connection to another member; null when there is none of that name. */
  public @Nullable PeerClient client(String name) {
    return clients.get(name);
  }

  /** Where the node of this name is now, {@code host:port}, whether it is a member or not yet; null when that is not known. */
  public @Nullable String address(String name) {
    String newest = told.get(name);
    Member member = all.get(name);
    return newest != null || member == null ? newest : member.raftAddress();
  }

  /** Has {@code greeter} told of every other member, those that join later included. */
  public void greet(Consumer<PeerClient> greeter) {
    greeters.add(greeter);
    clients.values().forEach(greeter);
  }

  /** Takes over where a node says that it is; whether that is news of a member. */
  public synchronized boolean moved(String name, String address) {
    told.put(name, address);
    Member before = all.get(name);
    if (before == null || before.raftAddress().equals(address)) {
      return false;
    }
    LOG.info("node {} has moved from {} to {}", name, before.raftAddress(), address);
    all.put(name, new Member(name, address));
    return true;
  }

  /** Takes over who is in the group by Raft's configuration. */
  public synchronized void configured(Collection<Member> now) {
    Set<String> names = now.stream().map(Member::id).collect(Collectors.toCollection(HashSet::new));
    if (!names.contains(self)) {
      // Whoever can take this node in, or may tell who can.
      settled.forEach(member -> names.add(member.id()));
    }
    for (Member member : now) {
      if (!all.containsKey(member.id())) {
        LOG.info("node {} at {} is in the group", member.id(), member.raftAddress());
        add(member);
      }
    }
    settled.stream().filter(member -> names.contains(member.id()) && !all.containsKey(member.id())).forEach(this::add);
    for (String name : List.copyOf(all.keySet())) {
      if (!names.contains(name)) {
        LOG.info("node {} is not in the group any more", name);
        remove(name);
      }
    }
  }

  private void add(Member member) {
    String address = told.getOrDefault(member.id(), settled.stream()
        .filter(known -> known.id().equals(member.id())).findFirst().orElse(member).raftAddress());
    all.put(member.id(), new Member(member.id(), address));
    if (!member.id().equals(self)) {
      PeerClient client = connection.apply(member);
      clients.put(member.id(), client);
      greeters.forEach(greeter -> greeter.accept(client));
    }
  }

  private void remove(String name) {
    all.remove(name);
    PeerClient gone = clients.remove(name);
    if (gone != null) {
      gone.close();
    }
  }

  /** Closes all connections and waits until they have ended. */
  @Override
  public void close() {
    clients.values().forEach(PeerClient::close);
    for (PeerClient client : clients.values()) {
      try {
        client.awaitClosed();
      } catch (InterruptedException _) {
        Thread.currentThread().interrupt();
      }
    }
  }
}
