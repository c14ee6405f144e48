package io.spike.keeper;

import java.net.URI;
import java.util.List;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.IntStream;

/**
 * Names Keepers after their hosts. Shards count from 1 and pods from 0, so a name made from the shard index would
 * point an operator to the wrong pod.
 */
public final class KeeperNames {

  private static final Pattern IP_ADDRESS_OR_LOCALHOST = Pattern.compile("[0-9.]+|\\[.*]|localhost");

  private KeeperNames() {}

  /** Returns the first labels of the host names, or else the whole names, if they differ. Otherwise numbers the Keepers. */
  public static List<String> of(List<URI> addresses) {
    List<String> hosts = addresses.stream().map(URI::getHost).toList();
    if (!areDistinct(hosts) || hosts.stream().anyMatch(IP_ADDRESS_OR_LOCALHOST.asMatchPredicate())) {
      return IntStream.rangeClosed(1, hosts.size()).mapToObj(index -> "keeper-" + index).toList();
    }
    List<String> labels = hosts.stream().map(host -> host.split("\\.", 2)[0]).toList();
    return areDistinct(labels) ? labels : hosts;
  }

  private static boolean areDistinct(List<String> names) {
    return Set.copyOf(names).size() == names.size();
  }
}
