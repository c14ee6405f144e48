package io.spike.client;

import java.net.URI;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * Chooses the next node to try: the leader if known, then the configured addresses in order, then members learned from
 * responses. Addresses that failed recently come last. Thread-safe.
 */
final class NodeSelector {

  private final List<URI> configured;
  private final boolean leaderFirst;
  private final String zone;
  private final Consumer<List<URI>> onMembers;
  private final FailurePenalties penalties = new FailurePenalties(System::nanoTime);
  private volatile @Nullable Leader leader;
  private volatile Members members;

  /** @param headerValue the header value it was parsed from */
  private record Leader(URI address, String headerValue) {}

  /**
   * @param known all members, in the order to try
   * @param sameZone the members in the client's zone
   * @param headerValue the header value they were parsed from
   */
  private record Members(List<URI> known, List<URI> sameZone, String headerValue) {}

  /**
   * @param leaderFirst whether a known leader is tried first
   * @param zone the zone preferred for requests that any node can serve; empty for none
   * @param onMembers called with all addresses when the list of members changes
   */
  NodeSelector(List<URI> configured, boolean leaderFirst, String zone, Consumer<List<URI>> onMembers) {
    this.onMembers = onMembers;
    this.zone = zone;
    this.configured = configured;
    this.members = new Members(configured, List.of(), "");
    this.leaderFirst = leaderFirst;
  }

  /** Parses an HTTPS URL without a path. Throws {@link IllegalArgumentException} naming the address otherwise. */
  static URI parse(String address) {
    try {
      return validate(URI.create(address.strip()));
    } catch (IllegalArgumentException ignored) {
      throw new IllegalArgumentException("address '" + address + "' is not of the form https://host:port");
    }
  }

  /** As {@link #parse}; a trailing slash is removed. */
  static URI validate(URI address) {
    String path = address.getRawPath();
    boolean hasNoPath = path == null || path.isEmpty() || path.equals("/");
    if (!"https".equals(address.getScheme()) || address.getHost() == null || !hasNoPath || address.getRawQuery() != null
        || address.getRawUserInfo() != null) {
      throw new IllegalArgumentException("address '" + address + "' is not of the form https://host:port");
    }
    return "/".equals(path) ? URI.create(address.toString().replaceFirst("/$", "")) : address;
  }

  /**
   * The next address not in {@code tried}, or null if none is left.
   *
   * @param anyNode whether any node can serve the request
   */
  @Nullable
  URI next(Set<URI> tried, boolean anyNode) {
    Members all = members;
    if (anyNode) {
      for (URI address : all.sameZone) {
        if (!tried.contains(address) && !penalties.isAvoided(address))
          return address;
      }
    }
    Leader currentLeader = leader;
    if (currentLeader != null && !tried.contains(currentLeader.address))
      return currentLeader.address;
    URI recentlyFailed = null;
    for (URI address : all.known) {
      if (tried.contains(address))
        continue;
      if (!penalties.isAvoided(address))
        return address;
      if (recentlyFailed == null)
        recentlyFailed = address;
    }
    return recentlyFailed;
  }

  /** Records a leader hint, unless it is malformed or the address failed recently. */
  void learnLeader(String address) {
    Leader before = leader;
    if (!leaderFirst || before != null && address.equals(before.headerValue))
      return;
    URI uri;
    try {
      uri = parse(address);
    } catch (IllegalArgumentException ignored) {
      return;
    }
    if (penalties.isAvoided(uri))
      return;
    leader = new Leader(uri, address);
  }

  /** Records a comma-separated list of member addresses, skipping malformed ones. */
  void learnMembers(String addresses) {
    if (!leaderFirst || addresses.equals(members.headerValue))
      return;
    Set<URI> all = new LinkedHashSet<>(configured);
    List<URI> sameZone = new ArrayList<>();
    for (String member : addresses.split(",")) {
      String[] parts = member.split(";zone=", 2);
      try {
        URI address = parse(parts[0]);
        all.add(address);
        if (parts.length == 2 && parts[1].equals(zone))
          sameZone.add(address);
      } catch (IllegalArgumentException ignored) {
        // Skip this address and use the others.
      }
    }
    members = new Members(List.copyOf(all), List.copyOf(sameZone), addresses);
    onMembers.accept(members.known);
  }

  /** Records that {@code address} refused the request or did not respond. */
  void recordFailure(URI address) {
    penalties.recordFailure(address);
    Leader before = leader;
    if (before != null && address.equals(before.address))
      leader = null;
  }

  /** Records that {@code address} responded. */
  void recordResponse(URI address) {
    penalties.recordResponse(address);
  }
}
