package io.spike.store.log;

import io.spike.store.crypto.Payload;
import io.spike.store.entry.Use;
import io.spike.store.proposal.Refusal;
import io.spike.store.tenant.TenantSetting;
import io.spike.store.tenant.TenantSettings;
import org.jspecify.annotations.Nullable;

/** Whether what a tenant, or a scope of it, would use is within its limits. Only what grows is refused: a limit may lie below what is there. */
public final class UseLimits {

  /** Of a value that is not wrapped in a message yet. */
  private static final int AROUND = 8;

  private UseLimits() {}

  /**
   * Null when all is well.
   *
   * @param scope of the tenant that it is about, by number; 0 for the whole
   * @param limits of that
   * @param use as it is
   * @param change that is wished for
   * @param value size of the value of a secret that comes, padding included; 0 for none
   */
  public static @Nullable Refusal refusal(int scope, TenantSettings limits, Use use, Use change, int value) {
    long most = limits.get(TenantSetting.MAX_VALUE_BYTES);
    if (most != 0 && most <= Integer.MAX_VALUE / 2 && value > Payload.sizeOf((int) most + AROUND)) {
      return new Refusal.LimitReached(scope, TenantSetting.MAX_VALUE_BYTES.code(), most, value);
    }
    for (TenantSetting limit : limits.values().keySet()) {
      long used = of(use, limit);
      if (of(change, limit) > 0 && used + of(change, limit) > limits.get(limit)) {
        return new Refusal.LimitReached(scope, limit.code(), limits.get(limit), used);
      }
    }
    return null;
  }

  private static long of(Use use, TenantSetting limit) {
    return switch (limit) {
      case MAX_SECRETS -> use.secrets();
      case MAX_VERSIONS -> use.versions();
      case MAX_BYTES -> use.bytes();
      case MAX_POLICIES -> use.policies();
      case SUSPENDED, SEALED, CLOSED_TO_OPERATOR, GRANTED_UNTIL, MAX_VALUE_BYTES, MAX_REQUESTS, RECORDING -> 0;
    };
  }
}
