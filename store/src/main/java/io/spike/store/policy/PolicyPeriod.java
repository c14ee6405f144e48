package io.spike.store.policy;

import io.spike.api.text.GoDuration;
import java.time.Duration;
import java.time.Instant;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/**
 * When a policy gives access. The end is an absolute time, so that no copy of the policy can extend it.
 *
 * @param until the end in seconds since 1970; 0 for none
 * @param onDemandSeconds if not 0, the policy gives no access, and its grantees can start that access for this long
 * @param source set for access that a grantee has started
 */
public record PolicyPeriod(long until, long onDemandSeconds, String reason, @Nullable Source source) {

  public static final PolicyPeriod ALWAYS = new PolicyPeriod(0, 0, "", null);

  /**
   * The on-demand policy from which access was started. A deleted policy's version numbers are never used again.
   *
   * @param group the {@link GroupGrantee} that the caller must still be in; empty for none
   */
  public record Source(String name, long version, String group) {}

  public boolean isLimited() {
    return until != 0 || isOnDemand();
  }

  public boolean isOnDemand() {
    return onDemandSeconds != 0;
  }

  public boolean isStarted() {
    return source != null;
  }

  /** The group that the caller must still be in; empty for none. */
  public String requiredGroup() {
    return source == null ? "" : source.group;
  }

  public @Nullable Instant end() {
    return until == 0 ? null : Instant.ofEpochSecond(until);
  }

  /** Nanoseconds since 1970; {@link Long#MAX_VALUE} for none. */
  public long endNanos() {
    return until == 0 ? Long.MAX_VALUE : TimeUnit.SECONDS.toNanos(until);
  }

  /** Whether it gives access at no time at which the other does not. */
  public boolean isWithin(PolicyPeriod other) {
    return endNanos() <= other.endNanos() && (isStarted() || !other.isStarted())
        && (!other.isOnDemand() || (isOnDemand() && onDemandSeconds <= other.onDemandSeconds));
  }

  /** Follows the description of what a policy grants; empty or with a leading space. */
  public String describe() {
    return (isOnDemand() ? " on demand for " + GoDuration.formatShort(Duration.ofSeconds(onDemandSeconds)) : "")
        + (until == 0 ? "" : " until " + end());
  }

  io.spike.store.proto.PolicyPeriod encode() {
    var out = io.spike.store.proto.PolicyPeriod.newBuilder().setUntil(until).setOnDemandSeconds(onDemandSeconds)
        .setReason(reason);
    if (source != null) {
      out.setSourceName(source.name).setSourceVersion(source.version).setSourceGroup(source.group);
    }
    return out.build();
  }

  static PolicyPeriod decode(io.spike.store.proto.PolicyPeriod in) {
    return new PolicyPeriod(in.getUntil(), in.getOnDemandSeconds(), in.getReason(),
        in.getSourceName().isEmpty()
            ? null
            : new Source(in.getSourceName(), in.getSourceVersion(), in.getSourceGroup()));
  }
}
