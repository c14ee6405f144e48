package io.spike.store.tenant;

import io.spike.store.entry.Fields;
import io.spike.store.entry.Header;
import io.spike.store.entry.PayloadType;
import java.nio.ByteBuffer;
import org.jspecify.annotations.Nullable;

/**
 * The stored current state of a tenant: its key epochs, settings and erasure progress. A sequence identifies a log
 * entry. Immutable.
 *
 * @param number 0 is the system tenant; never reused
 * @param created log time of its creation
 * @param authorization sequence of the last entry that changed any input of authorization in this tenant
 * @param keyEpoch current epoch of the tenant key
 * @param cipherEpoch current epoch of the cipher key
 * @param named sequence of the entry whose descriptor holds the name; 0 for the system tenant, which has none
 * @param last sequence of the newest entry of its stream
 * @param rotated sequence of the entry that introduced the current tenant key, 0 for the first key
 * @param reencrypted no payload up to this sequence uses an older tenant key; those from {@code rotated} on never did
 * @param lifecycle its settings and lifecycle state
 */
public record Tenant(int number, long created, long authorization, int keyEpoch, int cipherEpoch, long named, long last,
    long rotated, long reencrypted, Lifecycle lifecycle) {

  private static final int FORMAT = 1;
  /** The previous format plus the fields for tenant key rotations. */
  private static final int FORMAT_ROTATED = 2;
  /** The previous format plus its {@link Lifecycle}. */
  private static final int FORMAT_LIFECYCLE = 3;
  /** The previous format plus its {@link Holders}. */
  private static final int FORMAT_HELD = 4;

  /**
   * A tenant's settings and lifecycle state.
   *
   * @param described sequence of the entry with its newest description, 0 for none
   * @param erased sequence of the entry that erased it, 0 while it exists
   * @param cleared after erasure, none of its payloads is left up to this sequence
   * @param certified sequence of the entry that certifies that no node's files hold its data, 0 for none
   * @param holders the share set of its tenant-held key
   */
  public record Lifecycle(TenantSettings settings, long described, long erased, long cleared, long certified,
      Holders holders) {

    public static final Lifecycle UNTOUCHED = new Lifecycle(TenantSettings.NONE, 0, 0, 0, 0, Holders.NONE);
  }

  /**
   * The share set of a tenant-held key, which wraps the tenant's keys in addition to the root key.
   *
   * @param since sequence of the entry that last switched the tenant to or from such a key, 0 for none
   * @param shares number of shards, 0 if there is no such key
   * @param threshold number of shards needed to reconstruct the key
   */
  public record Holders(long since, int shares, int threshold) {

    /** The tenant has never had a tenant-held key. */
    public static final Holders NONE = new Holders(0, 0, 0);
  }

  public static Tenant created(int number, long created, int keyEpoch, int cipherEpoch, long named, long sequence) {
    return new Tenant(number, created, sequence, keyEpoch, cipherEpoch, named, sequence, 0, 0, Lifecycle.UNTOUCHED);
  }

  /**
   * The state after the next entry of this stream; must handle every event that was ever accepted.
   *
   * @param old the state so far, null before the first entry
   */
  static Tenant evolve(@Nullable Tenant old, Header header, TenantEvent event) {
    long sequence = header.sequence();
    return switch (event) {
      case TenantEvent.TenantCreated e -> created(e.number(), header.logTime(), TenantMutation.FIRST_EPOCH,
          TenantMutation.FIRST_EPOCH, sequence, sequence);
      case TenantEvent.TenantKeyRotated e -> existing(old, sequence).withKey(e.epoch(), sequence);
      case TenantEvent.CipherKeyRotated e -> existing(old, sequence).withCipherKey(e.epoch(), sequence);
      case TenantEvent.PayloadsReencrypted e -> existing(old, sequence).withReencrypted(e.upTo(), sequence);
      case TenantEvent.TenantKeyRetired _,TenantEvent.CipherKeyImported _ -> existing(old, sequence).withLast(sequence);
      case TenantEvent.TenantErased _ -> existing(old, sequence).withErasure(sequence);
      case TenantEvent.TenantKeysErased _ -> existing(old, sequence).withLast(sequence);
      case TenantEvent.TenantPayloadsErased e -> existing(old, sequence).withCleared(e.upTo(), 0, sequence);
      case TenantEvent.TenantErasureCertified _ ->
        existing(old, sequence).withCleared(existing(old, sequence).lifecycle.cleared, sequence, sequence);
      case TenantEvent.TenantKeysMoved e ->
        existing(old, sequence).withHolders(new Holders(sequence, e.shardCommitments().size(), e.threshold()));
      case TenantEvent.TenantChanged e ->
        existing(old, sequence).withChanges(e.changes(), header.payload(PayloadType.VALUE).isPresent(), sequence);
    };
  }

  private static Tenant existing(@Nullable Tenant tenant, long sequence) {
    if (tenant == null) {
      throw new IllegalStateException("entry " + sequence + " belongs to a tenant that does not exist");
    }
    return tenant;
  }

  /** Whether payloads may still be encrypted with an older tenant key. */
  public boolean isReencrypting() {
    return reencrypted < rotated && state() != State.ERASED;
  }

  public State state() {
    if (lifecycle.erased != 0) {
      return State.ERASED;
    }
    return lifecycle.settings.is(TenantSetting.SEALED)
        ? State.SEALED
        : lifecycle.settings.is(TenantSetting.SUSPENDED) ? State.SUSPENDED : State.ACTIVE;
  }

  /** Whether no node has its keys in memory. */
  public boolean isWithoutKeys() {
    return state() == State.SEALED || state() == State.ERASED;
  }

  /** Whether its keys need a tenant-held key in addition to the root key. */
  public boolean isHeld() {
    return lifecycle.holders.shares != 0;
  }

  public TenantSettings settings() {
    return lifecycle.settings;
  }

  /** This record with another tenant key current since the entry at {@code sequence}. */
  private Tenant withKey(int epoch, long sequence) {
    return new Tenant(number, created, authorization, epoch, cipherEpoch, named, sequence, sequence, 0, lifecycle);
  }

  /** This record with another cipher key current since the entry at {@code sequence}. */
  private Tenant withCipherKey(int epoch, long sequence) {
    return new Tenant(number, created, authorization, keyEpoch, epoch, named, sequence, rotated, reencrypted,
        lifecycle);
  }

  /** This record with all payloads up to {@code upTo} under the current key, by the entry at {@code sequence}. */
  private Tenant withReencrypted(long upTo, long sequence) {
    return new Tenant(number, created, authorization, keyEpoch, cipherEpoch, named, sequence, rotated, upTo, lifecycle);
  }

  /** This record with its permissions changed by the entry at {@code sequence}. */
  public Tenant withAuthorization(long sequence) {
    return new Tenant(number, created, sequence, keyEpoch, cipherEpoch, named, last, rotated, reencrypted, lifecycle);
  }

  /** This record with the entry at {@code sequence} as the newest of its stream. */
  private Tenant withLast(long sequence) {
    return new Tenant(number, created, authorization, keyEpoch, cipherEpoch, named, sequence, rotated, reencrypted,
        lifecycle);
  }

  /**
   * This record after the entry at {@code sequence} changed its settings, which may affect permissions, and possibly
   * its description.
   */
  private Tenant withChanges(TenantSettings changes, boolean isDescribed, long sequence) {
    return new Tenant(number, created, sequence, keyEpoch, cipherEpoch, named, sequence, rotated, reencrypted,
        new Lifecycle(lifecycle.settings.with(changes), isDescribed ? sequence : lifecycle.described, lifecycle.erased,
            lifecycle.cleared,
            lifecycle.certified, lifecycle.holders));
  }

  /** This record, erased by the entry at {@code sequence}. */
  private Tenant withErasure(long sequence) {
    return new Tenant(number, created, sequence, keyEpoch, cipherEpoch, named, sequence, rotated, reencrypted,
        new Lifecycle(lifecycle.settings, 0, sequence, 0, 0, lifecycle.holders));
  }

  /** This record with its keys rewrapped by the entry that {@code holders} names. */
  private Tenant withHolders(Holders holders) {
    return new Tenant(number, created, authorization, keyEpoch, cipherEpoch, named, holders.since, rotated,
        reencrypted,
        new Lifecycle(lifecycle.settings, lifecycle.described, lifecycle.erased, lifecycle.cleared, lifecycle.certified,
            holders));
  }

  /** This record with its erasure progress as of the entry at {@code sequence}. */
  private Tenant withCleared(long upTo, long certified, long sequence) {
    return new Tenant(number, created, authorization, keyEpoch, cipherEpoch, named, sequence, rotated, reencrypted,
        new Lifecycle(lifecycle.settings, 0, lifecycle.erased, upTo, certified, lifecycle.holders));
  }

  /** A tenant's lifecycle state. Codes are part of the storage format and never reused. */
  public enum State {
    /** Serves requests. */
    ACTIVE(1),
    /** Refuses reads and writes. */
    SUSPENDED(2),
    /** Refuses reads and writes, and has no keys in memory. */
    SEALED(3),
    /** Only its entries and its name remain. */
    ERASED(4);

    private final int code;

    State(int code) {
      this.code = code;
    }
  }

  /** The stored head as specified in docs/verify.md, in the oldest format that can represent it. */
  public byte[] encode() {
    int format = !lifecycle.holders.equals(Holders.NONE)
        ? FORMAT_HELD
        : !lifecycle.equals(Lifecycle.UNTOUCHED) ? FORMAT_LIFECYCLE : rotated != 0 ? FORMAT_ROTATED : FORMAT;
    ByteBuffer out = ByteBuffer.allocate(2 + 4 + 1 + 8 + 8 + 4 + 4 + 8 + 8 + (format >= FORMAT_ROTATED ? 8 + 8 : 0)
        + (format >= FORMAT_LIFECYCLE ? 8 * 4 + lifecycle.settings.size() : 0)
        + (format >= FORMAT_HELD ? 8 + 1 + 1 : 0));
    out.putShort((short) format).putInt(number).put((byte) state().code).putLong(created).putLong(authorization)
        .putInt(keyEpoch).putInt(cipherEpoch).putLong(named).putLong(last);
    if (format >= FORMAT_ROTATED) {
      out.putLong(rotated).putLong(reencrypted);
    }
    if (format >= FORMAT_LIFECYCLE) {
      lifecycle.settings.put(out.putLong(lifecycle.described).putLong(lifecycle.erased).putLong(lifecycle.cleared)
          .putLong(lifecycle.certified));
    }
    if (format >= FORMAT_HELD) {
      out.putLong(lifecycle.holders.since).put((byte) lifecycle.holders.shares).put((byte) lifecycle.holders.threshold);
    }
    return out.array();
  }

  /** Reads what {@link #encode} wrote; throws {@link IllegalArgumentException} for an unknown format. */
  public static Tenant decode(byte[] stored) {
    ByteBuffer in = ByteBuffer.wrap(stored);
    int format = in.getShort(0);
    Fields.requireFormat(in, Math.clamp(format, FORMAT, FORMAT_HELD), "tenant head");
    int number = in.getInt();
    int state = in.get();
    Tenant tenant = new Tenant(number, in.getLong(), in.getLong(), in.getInt(), in.getInt(), in.getLong(), in.getLong(),
        format >= FORMAT_ROTATED ? in.getLong() : 0, format >= FORMAT_ROTATED ? in.getLong() : 0,
        format >= FORMAT_LIFECYCLE ? lifecycle(in, format) : Lifecycle.UNTOUCHED);
    if (tenant.state().code != state) {
      throw new IllegalArgumentException("tenant state " + state + " is unknown to this version");
    }
    return tenant;
  }

  private static Lifecycle lifecycle(ByteBuffer in, int format) {
    long described = in.getLong();
    long erased = in.getLong();
    long cleared = in.getLong();
    long certified = in.getLong();
    TenantSettings settings = TenantSettings.read(in);
    return new Lifecycle(settings, described, erased, cleared, certified, format < FORMAT_HELD
        ? Holders.NONE
        : new Holders(in.getLong(), Byte.toUnsignedInt(in.get()), Byte.toUnsignedInt(in.get())));
  }
}
