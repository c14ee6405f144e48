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
 * The members in the Raft configuration, and the connections to them. While this node is not a member, the settings
 * determine whom it contacts. Thread-safe.
 *
 * <p>A node's address is, in order of precedence: the one that it announced since this node started; the one in the
 * settings, which may be newer than the log; the one in the Raft configuration, which dates from when it joined.
 */
public final class Members implements AutoCloseable {

  private static final Logger LOG = LoggerFactory.getLogger(Members.class);

  private final String self;
  private final List<Member> configured;
  private final Function<Member, PeerClient> clientFactory;
  private final Map<String, String> announcedAddresses = new ConcurrentHashMap<>();
  private final Map<String, Member> all = new ConcurrentSkipListMap<>();
  private final Map<String, PeerClient> clients = new ConcurrentSkipListMap<>();
  private final List<Consumer<PeerClient>> listeners = new CopyOnWriteArrayList<>();

  /**
   * Starts with the configured members.
   *
   * @param self this node's name
   * @param clientFactory creates a client that connects lazily and then looks up {@link #address}
   */
  public Members(String self, List<Member> configured, Function<Member, PeerClient> clientFactory) {
    this.self = self;
    this.configured = List.copyOf(configured);
    this.clientFactory = clientFactory;
    configured.forEach(this::add);
  }

  /** A live view of all members by name, including this node. */
  public Map<String, Member> all() {
    return Collections.unmodifiableMap(all);
  }

  /** Configured members in their order, followed by those that joined since. */
  public List<Member> inOrder() {
    List<String> configuredIds = configured.stream().map(Member::id).toList();
    return Stream.concat(configuredIds.stream().map(all::get).filter(member -> member != null),
        all.values().stream().filter(member -> !configuredIds.contains(member.id()))).toList();
  }

  /** A live view of the connections to the other members, by name. */
  public Map<String, PeerClient> clients() {
    return Collections.unmodifiableMap(clients);
  }

  /** The connection to another member; null when there is none of that name. */
  public @Nullable PeerClient client(String name) {
    return clients.get(name);
  }

  /** The current {@code host:port} of the named node, member or not; null if unknown. */
  public @Nullable String address(String name) {
    String announcedAddress = announcedAddresses.get(name);
    Member member = all.get(name);
    return announcedAddress != null || member == null ? announcedAddress : member.raftAddress();
  }

  /** Calls {@code listener} for every other member, including those that join later. */
  public void onEachPeer(Consumer<PeerClient> listener) {
    listeners.add(listener);
    clients.values().forEach(listener);
  }

  /** Records the address that a node announced; returns whether it is a new address of a member. */
  public synchronized boolean updateAddress(String name, String address) {
    announcedAddresses.put(name, address);
    Member previous = all.get(name);
    if (previous == null || previous.raftAddress().equals(address)) {
      return false;
    }
    LOG.info("node {} has moved from {} to {}", name, previous.raftAddress(), address);
    all.put(name, new Member(name, address));
    return true;
  }

  /** Updates the members from the Raft configuration. */
  public synchronized void onConfiguration(Collection<Member> currentMembers) {
    Set<String> names = currentMembers.stream().map(Member::id).collect(Collectors.toCollection(HashSet::new));
    if (!names.contains(self)) {
      // Keep the nodes that can admit this one, or know which node can.
      configured.forEach(member -> names.add(member.id()));
    }
    for (Member member : currentMembers) {
      if (!all.containsKey(member.id())) {
        LOG.info("node {} at {} is now a cluster member", member.id(), member.raftAddress());
        add(member);
      }
    }
    configured.stream().filter(member -> names.contains(member.id()) && !all.containsKey(member.id()))
        .forEach(this::add);
    for (String name : List.copyOf(all.keySet())) {
      if (!names.contains(name)) {
        LOG.info("node {} is no longer a cluster member", name);
        remove(name);
      }
    }
  }

  private void add(Member member) {
    String address = announcedAddresses.getOrDefault(member.id(), configured.stream()
        .filter(known -> known.id().equals(member.id())).findFirst().orElse(member).raftAddress());
    all.put(member.id(), new Member(member.id(), address));
    if (!member.id().equals(self)) {
      PeerClient client = clientFactory.apply(member);
      clients.put(member.id(), client);
      listeners.forEach(listener -> listener.accept(client));
    }
  }

  private void remove(String name) {
    all.remove(name);
    PeerClient removed = clients.remove(name);
    if (removed != null) {
      removed.close();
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
