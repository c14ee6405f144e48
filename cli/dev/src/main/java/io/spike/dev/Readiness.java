package io.spike.dev;

import io.spike.api.MemberDetails;
import io.spike.client.ClientSettings;
import io.spike.client.SpikeClient;
import io.spike.client.SpikeException;
import io.spike.identity.Roles;
import io.spike.identity.SvidSource;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.LongSupplier;
import java.util.function.Supplier;
import java.util.stream.Collectors;

/**
 * Decides which nodes a starting development cluster still waits for: every member that does not serve. A node that was removed, or
 * started but never added, will never serve and is not waited for. For one thread.
 */
final class Readiness {

  /** Members normally serve within this time, so the membership is queried no sooner and no more often. */
  static final Duration MEMBERSHIP_INTERVAL = Duration.ofSeconds(5);

  private final Supplier<Optional<Set<String>>> membership;
  private final LongSupplier nanoTime;
  private long lastFetched;
  private Optional<Set<String>> members = Optional.empty();

  /** @param membership the names of the voters; empty while they are unknown */
  Readiness(Supplier<Optional<Set<String>>> membership, LongSupplier nanoTime) {
    this.membership = membership;
    this.nanoTime = nanoTime;
    this.lastFetched = nanoTime.getAsLong();
  }

  /** Those of {@code notServing} that must serve before the cluster is ready. */
  List<String> awaitedNodes(List<String> notServing) {
    if (!notServing.isEmpty() && nanoTime.getAsLong() - lastFetched >= MEMBERSHIP_INTERVAL.toNanos()) {
      members = membership.get();
      lastFetched = nanoTime.getAsLong();
    }
    return notServing.stream().filter(name -> members.map(names -> names.contains(name)).orElse(true)).toList();
  }

  /** Fetches the cluster's voters as a superuser. */
  static Optional<Set<String>> fetchVoters(List<String> addresses, DevIdentities identities) {
    Roles roles = Roles.from(Environment.trustRoots(identities.trustRoot()));
    try (SvidSource superuser = identities.svidSource("/spike/pilot/role/superuser");
        SpikeClient client = SpikeClient
            .open(ClientSettings.of(addresses, superuser, roles::isNexus).withDeadline(MEMBERSHIP_INTERVAL))) {
      return Optional.of(client.members().list().stream().filter(member -> member.state().equals(MemberDetails.VOTER))
          .map(MemberDetails::name).collect(Collectors.toSet()));
    } catch (SpikeException _) {
      return Optional.empty();
    }
  }
}
