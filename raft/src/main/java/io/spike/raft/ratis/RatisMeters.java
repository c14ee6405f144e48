package io.spike.raft.ratis;

import io.spike.raft.model.RaftMeters;
import io.spike.raft.peer.PeerName;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.apache.ratis.metrics.MetricRegistries;
import org.apache.ratis.metrics.impl.RatisMetricRegistryImpl;
import org.apache.ratis.server.metrics.LeaderElectionMetrics;
import org.apache.ratis.server.metrics.SegmentedRaftLogMetrics;
import org.apache.ratis.thirdparty.com.codahale.metrics.Counting;
import org.apache.ratis.thirdparty.com.codahale.metrics.Gauge;
import org.apache.ratis.thirdparty.com.codahale.metrics.Metric;
import org.apache.ratis.thirdparty.com.codahale.metrics.Snapshot;
import org.apache.ratis.thirdparty.com.codahale.metrics.Timer;
import org.jspecify.annotations.Nullable;

/**
 * Reads Ratis' metrics. Ratis names them by component, node and subject, and keeps those of all nodes in a process
 * together.
 */
public final class RatisMeters {

  private static final double NANOS_PER_SECOND = TimeUnit.SECONDS.toNanos(1);
  private static final Pattern FOLLOWER = Pattern.compile(".*follower_(.+)_match_index");

  private RatisMeters() {}

  /** The meters of the node {@code self} in this process; all zero before it starts. */
  public static RaftMeters of(String self) {
    Map<String, Metric> all = new HashMap<>();
    Map<String, Long> followers = new HashMap<>();
    for (RatisMetricRegistryImpl registry : registries(self)) {
      registry.getDropWizardMetricRegistry().getMetrics().forEach((name, metric) -> {
        all.put(name.substring(name.lastIndexOf('.') + 1), metric);
        Matcher follower = FOLLOWER.matcher(name);
        if (follower.matches() && metric instanceof Gauge<?> gauge && gauge.getValue() instanceof Number index) {
          followers.put(PeerName.parse(follower.group(1)).name(), index.longValue());
        }
      });
    }
    Metric sync = all.get(SegmentedRaftLogMetrics.RAFT_LOG_SYNC_TIME);
    Snapshot times = sync instanceof Timer timer ? timer.getSnapshot() : new Timer().getSnapshot();
    return new RaftMeters(count(all.get(LeaderElectionMetrics.LEADER_ELECTION_COUNT_METRIC)), count(sync),
        times.getMedian() / NANOS_PER_SECOND, times.get99thPercentile() / NANOS_PER_SECOND,
        Map.copyOf(followers));
  }

  private static List<RatisMetricRegistryImpl> registries(String self) {
    return MetricRegistries.global().getMetricRegistries().stream()
        .filter(registry -> isPrefixOfNode(self, registry.getMetricRegistryInfo().getPrefix()))
        .filter(RatisMetricRegistryImpl.class::isInstance).map(RatisMetricRegistryImpl.class::cast).toList();
  }

  /** Ratis' prefix is the node's ID, including its generation, followed by {@code @} and the group. */
  private static boolean isPrefixOfNode(String self, String prefix) {
    int at = prefix.indexOf('@');
    return at > 0 && PeerName.parse(prefix.substring(0, at)).name().equals(self);
  }

  private static long count(@Nullable Metric counted) {
    return counted instanceof Counting counting ? counting.getCount() : 0;
  }
}
