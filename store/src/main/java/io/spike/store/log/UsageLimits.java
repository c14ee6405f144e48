package io.spike.store.log;

import io.spike.store.crypto.Payload;
import io.spike.store.entry.Usage;
import io.spike.store.proposal.Refusal;
import io.spike.store.tenant.TenantSetting;
import io.spike.store.tenant.TenantSettings;
import org.jspecify.annotations.Nullable;

/**
 * Checks the usage of a tenant or scope (a folder with its own quotas) against its limits. Only growth is rejected,
 * since a limit may be below current usage.
 */
public final class UsageLimits {

  /** Allowance in bytes for the message that wraps a value. */
  private static final int FRAMING_BYTES = 8;
  private static final long MIN_HEADROOM_COUNT = 10_000;
  private static final long MIN_HEADROOM_BYTES = 16 << 20;
  private static final long MIN_HEADROOM_VALUE_BYTES = 64 << 10;

  private UsageLimits() {}

  /**
   * The limit that would be exceeded, or null.
   *
   * @param scope scope number; 0 for the whole tenant
   * @param limits its limits
   * @param usage its current usage
   * @param change the requested change
   * @param valueBytes size of the new secret value, padding included; 0 for none
   * @param forRotation whether the change may use the {@link #rotationHeadroom}
   */
  public static @Nullable Refusal findExceededLimit(int scope, TenantSettings limits, Usage usage, Usage change,
      int valueBytes, boolean forRotation) {
    long max = limits.get(TenantSetting.MAX_VALUE_BYTES);
    long valueHeadroom = forRotation ? rotationHeadroom(TenantSetting.MAX_VALUE_BYTES, max) : 0;
    if (max != 0 && max <= Integer.MAX_VALUE / 4
        && valueBytes > Payload.sizeOf((int) (max + valueHeadroom) + FRAMING_BYTES)) {
      return new Refusal.LimitReached(scope, TenantSetting.MAX_VALUE_BYTES.code(), max, valueBytes);
    }
    for (TenantSetting limit : limits.values().keySet()) {
      long used = amountFor(usage, limit);
      long headroom = forRotation ? rotationHeadroom(limit, limits.get(limit)) : 0;
      if (amountFor(change, limit) > 0 && used + amountFor(change, limit) - headroom > limits.get(limit)) {
        return new Refusal.LimitReached(scope, limit.code(), limits.get(limit), used);
      }
    }
    return null;
  }

  /**
   * By how much rotations may exceed a limit. It is finite, because a tenant's pilot can act as a controller. Applying
   * entries depends on it, so another value needs another feature level.
   */
  public static long rotationHeadroom(TenantSetting setting, long limit) {
    return Math.max(limit, switch (setting) {
      case MAX_BYTES, MAX_STORED_BYTES -> MIN_HEADROOM_BYTES;
      case MAX_VALUE_BYTES -> MIN_HEADROOM_VALUE_BYTES;
      default -> MIN_HEADROOM_COUNT;
    });
  }

  private static long amountFor(Usage usage, TenantSetting limit) {
    return switch (limit) {
      case MAX_SECRETS -> usage.secrets();
      case MAX_VERSIONS -> usage.versions();
      case MAX_BYTES -> usage.bytes();
      case MAX_POLICIES -> usage.policies();
      case SUSPENDED, SEALED, CLOSED_TO_OPERATOR, GRANTED_UNTIL, MAX_VALUE_BYTES, MAX_REQUESTS, MAX_STORED_BYTES,
          RECORDING ->
        0;
    };
  }
}
