package io.spike.store.scope;

import io.spike.store.entry.BlindedName;
import io.spike.store.entry.Fields;
import io.spike.store.tenant.TenantSettings;
import java.nio.ByteBuffer;

/**
 * The stored state of a scope, a tenant folder with its own quotas. Its {@link io.spike.store.entry.Usage} is stored
 * separately. Immutable.
 *
 * @param firstSequence sequence of its first entry, which holds its path; later entries name the scopes that they are
 *     in
 * @param lastSequence sequence of its newest entry
 * @param countSequence sequence of the entry that recorded its prior usage; 0 if that is not counted yet
 * @param limits the limits that are set
 */
public record ScopeHead(long firstSequence, long lastSequence, long countSequence, TenantSettings limits) {

  private static final int FORMAT = 1;

  /** The stream name of the scope with this number, from 1. The number reveals nothing, so it is not blinded. */
  public static BlindedName stream(int scope) {
    return new BlindedName(0, Integer.toUnsignedLong(scope));
  }

  /** The stored form, as specified in docs/reference/verify.md. */
  public byte[] encode() {
    return limits
        .put(ByteBuffer.allocate(2 + 8 * 3 + limits.encodedSize()).putShort((short) FORMAT).putLong(firstSequence)
            .putLong(lastSequence).putLong(countSequence))
        .array();
  }

  /** Reads what {@link #encode} wrote; throws {@link IllegalArgumentException} for an unknown format. */
  public static ScopeHead decode(byte[] stored) {
    ByteBuffer in = ByteBuffer.wrap(stored);
    Fields.requireFormat(in, FORMAT, "scope head");
    return new ScopeHead(in.getLong(), in.getLong(), in.getLong(), TenantSettings.read(in));
  }
}
