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
 * @param authorizationSequence sequence of the last entry that changed any input of authorization in this tenant
 * @param keyEpoch current epoch of the tenant key
 * @param cipherEpoch current epoch of the cipher key
 * @param firstSequence sequence of the entry whose descriptor holds the name; 0 for the system tenant, which has none
 * @param lastSequence sequence of the newest entry of its stream
 * @param rotationSequence sequence of the entry that introduced the current tenant key, 0 for the first key
 * @param reencryptedUpTo no payload up to this sequence uses an older tenant key; those from {@code rotationSequence} on never did
 * @param lifecycle its settings and lifecycle state
 */
public record Tenant(int number, long created, long authorizationSequence, int keyEpoch, int cipherEpoch,
    long firstSequence, long lastSequence,
    long rotationSequence, long reencryptedUpTo, Lifecycle lifecycle) {

  private static final int FORMAT = 1;
  /** The previous format plus the fields for tenant key rotations. */
  private static final int FORMAT_ROTATED = 2;
  /** The previous format plus its {@link Lifecycle}. */
  private static final int FORMAT_LIFECYCLE = 3;
  /** The previous format plus its {@link HeldKeyShares}. */
  private static final int FORMAT_HELD_KEY = 4;

  /**
   * A tenant's settings and lifecycle state.
   *
   * @param descriptionSequence sequence of the entry with its newest description, 0 for none
   * @param erasureSequence sequence of the entry that erased it, 0 while it exists
   * @param clearedUpTo after erasure, none of its payloads is left up to this sequence
   * @param certificateSequence sequence of the entry that certifies that no node's files hold its data, 0 for none
   * @param heldKeyShares the share set of its tenant-held key
   */
  public record Lifecycle(TenantSettings settings, long descriptionSequence, long erasureSequence, long clearedUpTo,
      long certificateSequence,
      HeldKeyShares heldKeyShares) {

    public static final Lifecycle INITIAL = new Lifecycle(TenantSettings.NONE, 0, 0, 0, 0, HeldKeyShares.NONE);
  }

  /**
   * The share set of a tenant-held key, which wraps the tenant's keys in addition to the root key.
   *
   * @param switchSequence sequence of the entry that last switched the tenant to or from such a key, 0 for none
   * @param shares number of shards, 0 if there is no such key
   * @param threshold number of shards needed to reconstruct the key
   */
  public record HeldKeyShares(long switchSequence, int shares, int threshold) {

    /** The tenant has never had a tenant-held key. */
    public static final HeldKeyShares NONE = new HeldKeyShares(0, 0, 0);
  }

  public static Tenant created(int number, long created, int keyEpoch, int cipherEpoch, long firstSequence,
      long sequence) {
    return new Tenant(number, created, sequence, keyEpoch, cipherEpoch, firstSequence, sequence, 0, 0,
        Lifecycle.INITIAL);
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
      case TenantEvent.TenantKeyRotated e -> requireExisting(old, sequence).withKey(e.epoch(), sequence);
      case TenantEvent.CipherKeyRotated e -> requireExisting(old, sequence).withCipherKey(e.epoch(), sequence);
      case TenantEvent.PayloadsReencrypted e -> requireExisting(old, sequence).withReencrypted(e.upTo(), sequence);
      case TenantEvent.TenantKeyRetired _,TenantEvent.CipherKeyImported _ ->
        requireExisting(old, sequence).withLastSequence(sequence);
      case TenantEvent.TenantErased _ -> requireExisting(old, sequence).withErasure(sequence);
      case TenantEvent.TenantKeysErased _ -> requireExisting(old, sequence).withLastSequence(sequence);
      case TenantEvent.TenantPayloadsErased e -> requireExisting(old, sequence).withCleared(e.upTo(), 0, sequence);
      case TenantEvent.TenantErasureCertified _ ->
        requireExisting(old, sequence).withCleared(requireExisting(old, sequence).lifecycle.clearedUpTo, sequence,
            sequence);
      case TenantEvent.TenantKeysMoved e ->
        requireExisting(old, sequence)
            .withHeldKeyShares(new HeldKeyShares(sequence, e.shardCommitments().size(), e.threshold()));
      case TenantEvent.TenantChanged e ->
        requireExisting(old, sequence).withChanges(e.changes(), header.payload(PayloadType.VALUE).isPresent(),
            sequence);
    };
  }

  private static Tenant requireExisting(@Nullable Tenant tenant, long sequence) {
    if (tenant == null) {
      throw new IllegalStateException("entry " + sequence + " belongs to a tenant that does not exist");
    }
    return tenant;
  }

  /** Whether payloads may still be encrypted with an older tenant key. */
  public boolean isReencrypting() {
    return reencryptedUpTo < rotationSequence && state() != State.ERASED;
  }

  public State state() {
    if (lifecycle.erasureSequence != 0) {
      return State.ERASED;
    }
    return lifecycle.settings.isEnabled(TenantSetting.SEALED)
        ? State.SEALED
        : lifecycle.settings.isEnabled(TenantSetting.SUSPENDED) ? State.SUSPENDED : State.ACTIVE;
  }

  /** Whether no node has its keys in memory. */
  public boolean isSealedOrErased() {
    return state() == State.SEALED || state() == State.ERASED;
  }

  /** Whether its keys need a tenant-held key in addition to the root key. */
  public boolean hasTenantHeldKey() {
    return lifecycle.heldKeyShares.shares != 0;
  }

  public TenantSettings settings() {
    return lifecycle.settings;
  }

  /** This record with another tenant key current since the entry at {@code sequence}. */
  private Tenant withKey(int epoch, long sequence) {
    return new Tenant(number, created, authorizationSequence, epoch, cipherEpoch, firstSequence, sequence, sequence, 0,
        lifecycle);
  }

  /** This record with another cipher key current since the entry at {@code sequence}. */
  private Tenant withCipherKey(int epoch, long sequence) {
    return new Tenant(number, created, authorizationSequence, keyEpoch, epoch, firstSequence, sequence,
        rotationSequence, reencryptedUpTo,
        lifecycle);
  }

  /** This record with all payloads up to {@code upTo} under the current key, by the entry at {@code sequence}. */
  private Tenant withReencrypted(long upTo, long sequence) {
    return new Tenant(number, created, authorizationSequence, keyEpoch, cipherEpoch, firstSequence, sequence,
        rotationSequence, upTo, lifecycle);
  }

  /** This record with its permissions changed by the entry at {@code sequence}. */
  public Tenant withAuthorization(long sequence) {
    return new Tenant(number, created, sequence, keyEpoch, cipherEpoch, firstSequence, lastSequence, rotationSequence,
        reencryptedUpTo, lifecycle);
  }

  /** This record with the entry at {@code sequence} as the newest of its stream. */
  private Tenant withLastSequence(long sequence) {
    return new Tenant(number, created, authorizationSequence, keyEpoch, cipherEpoch, firstSequence, sequence,
        rotationSequence, reencryptedUpTo,
        lifecycle);
  }

  /**
   * This record after the entry at {@code sequence} changed its settings, which may affect permissions, and possibly
   * its description.
   */
  private Tenant withChanges(TenantSettings changes, boolean isDescribed, long sequence) {
    return new Tenant(number, created, sequence, keyEpoch, cipherEpoch, firstSequence, sequence, rotationSequence,
        reencryptedUpTo,
        new Lifecycle(lifecycle.settings.with(changes), isDescribed ? sequence : lifecycle.descriptionSequence,
            lifecycle.erasureSequence,
            lifecycle.clearedUpTo,
            lifecycle.certificateSequence, lifecycle.heldKeyShares));
  }

  /** This record, erased by the entry at {@code sequence}. */
  private Tenant withErasure(long sequence) {
    return new Tenant(number, created, sequence, keyEpoch, cipherEpoch, firstSequence, sequence, rotationSequence,
        reencryptedUpTo,
        new Lifecycle(lifecycle.settings, 0, sequence, 0, 0, lifecycle.heldKeyShares));
  }

  /** This record with its keys rewrapped by the entry that {@code heldKeyShares} names. */
  private Tenant withHeldKeyShares(HeldKeyShares heldKeyShares) {
    return new Tenant(number, created, authorizationSequence, keyEpoch, cipherEpoch, firstSequence,
        heldKeyShares.switchSequence, rotationSequence,
        reencryptedUpTo,
        new Lifecycle(lifecycle.settings, lifecycle.descriptionSequence, lifecycle.erasureSequence,
            lifecycle.clearedUpTo, lifecycle.certificateSequence,
            heldKeyShares));
  }

  /** This record with its erasure progress as of the entry at {@code sequence}. */
  private Tenant withCleared(long upTo, long certificateSequence, long sequence) {
    return new Tenant(number, created, authorizationSequence, keyEpoch, cipherEpoch, firstSequence, sequence,
        rotationSequence, reencryptedUpTo,
        new Lifecycle(lifecycle.settings, 0, lifecycle.erasureSequence, upTo, certificateSequence,
            lifecycle.heldKeyShares));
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

  /** The stored head as specified in docs/reference/verify.md, in the oldest format that can represent it. */
  public byte[] encode() {
    int format = !lifecycle.heldKeyShares.equals(HeldKeyShares.NONE)
        ? FORMAT_HELD_KEY
        : !lifecycle.equals(Lifecycle.INITIAL) ? FORMAT_LIFECYCLE : rotationSequence != 0 ? FORMAT_ROTATED : FORMAT;
    ByteBuffer out = ByteBuffer.allocate(2 + 4 + 1 + 8 + 8 + 4 + 4 + 8 + 8 + (format >= FORMAT_ROTATED ? 8 + 8 : 0)
        + (format >= FORMAT_LIFECYCLE ? 8 * 4 + lifecycle.settings.encodedSize() : 0)
        + (format >= FORMAT_HELD_KEY ? 8 + 1 + 1 : 0));
    out.putShort((short) format).putInt(number).put((byte) state().code).putLong(created).putLong(authorizationSequence)
        .putInt(keyEpoch).putInt(cipherEpoch).putLong(firstSequence).putLong(lastSequence);
    if (format >= FORMAT_ROTATED) {
      out.putLong(rotationSequence).putLong(reencryptedUpTo);
    }
    if (format >= FORMAT_LIFECYCLE) {
      lifecycle.settings.put(
          out.putLong(lifecycle.descriptionSequence).putLong(lifecycle.erasureSequence).putLong(lifecycle.clearedUpTo)
              .putLong(lifecycle.certificateSequence));
    }
    if (format >= FORMAT_HELD_KEY) {
      out.putLong(lifecycle.heldKeyShares.switchSequence).put((byte) lifecycle.heldKeyShares.shares)
          .put((byte) lifecycle.heldKeyShares.threshold);
    }
    return out.array();
  }

  /** Reads what {@link #encode} wrote; throws {@link IllegalArgumentException} for an unknown format. */
  public static Tenant decode(byte[] stored) {
    ByteBuffer in = ByteBuffer.wrap(stored);
    int format = in.getShort(0);
    Fields.requireFormat(in, Math.clamp(format, FORMAT, FORMAT_HELD_KEY), "tenant head");
    int number = in.getInt();
    int state = in.get();
    Tenant tenant = new Tenant(number, in.getLong(), in.getLong(), in.getInt(), in.getInt(), in.getLong(), in.getLong(),
        format >= FORMAT_ROTATED ? in.getLong() : 0, format >= FORMAT_ROTATED ? in.getLong() : 0,
        format >= FORMAT_LIFECYCLE ? lifecycle(in, format) : Lifecycle.INITIAL);
    if (tenant.state().code != state) {
      throw new IllegalArgumentException("tenant state " + state + " is unknown to this version");
    }
    return tenant;
  }

  private static Lifecycle lifecycle(ByteBuffer in, int format) {
    long descriptionSequence = in.getLong();
    long erasureSequence = in.getLong();
    long clearedUpTo = in.getLong();
    long certificateSequence = in.getLong();
    TenantSettings settings = TenantSettings.read(in);
    return new Lifecycle(settings, descriptionSequence, erasureSequence, clearedUpTo, certificateSequence,
        format < FORMAT_HELD_KEY
            ? HeldKeyShares.NONE
            : new HeldKeyShares(in.getLong(), Byte.toUnsignedInt(in.get()), Byte.toUnsignedInt(in.get())));
  }
}
