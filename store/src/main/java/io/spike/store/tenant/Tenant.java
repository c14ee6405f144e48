package io.spike.store.tenant;

import io.spike.store.entry.Fields;
import io.spike.store.entry.Header;
import io.spike.store.entry.Part;
import java.nio.ByteBuffer;
import org.jspecify.annotations.Nullable;

/**
 * The head of a tenant's record. Immutable.
 *
 * @param number 0 is the system tenant; never reused
 * @param created log time of its creation
 * @param authorization sequence of the last entry that changed any input of authorization in this tenant
 * @param keyEpoch current epoch of the tenant key
 * @param cipherEpoch current epoch of the cipher key
 * @param named sequence of the entry whose descriptor holds the name; 0 for the system tenant, which has none
 * @param last sequence of the newest entry of its stream
 * @param rotated sequence of the entry that brought the current tenant key, 0 while it is the first
 * @param reencrypted up to this sequence no payload is left under a tenant key before the current one; what lies at or above
 *     {@code rotated} never was
 * @param life what operators made of it
 */
public record Tenant(int number, long created, long authorization, int keyEpoch, int cipherEpoch, long named, long last,
    long rotated, long reencrypted, Life life) {

  private static final int FORMAT = 1;
  /** The same, followed by what rotations of the tenant key bring. */
  private static final int FORMAT_ROTATED = 2;
  /** The same, followed by its {@link Life}. */
  private static final int FORMAT_LIVED = 3;
  /** The same, followed by its {@link Holders}. */
  private static final int FORMAT_HELD = 4;

  /**
   * What operators made of a tenant.
   *
   * @param described sequence of the entry with its newest description, 0 for none
   * @param erased sequence of the entry that ended it for good, 0 while it exists
   * @param cleared up to this sequence none of its payloads is left, once it is erased
   * @param certified sequence of the entry that says that all nodes' files are rid of it, 0 for none
   * @param holders who has the key over its keys
   */
  public record Life(TenantSettings settings, long described, long erased, long cleared, long certified,
      Holders holders) {

    /** Nobody did anything. */
    public static final Life UNTOUCHED = new Life(TenantSettings.NONE, 0, 0, 0, 0, Holders.NONE);
  }

  /**
   * Into how many shards the key is dealt that a tenant's keys lie under, besides the root key.
   *
   * @param since sequence of the entry that moved its keys last, 0 for none
   * @param shares how many shards there are, 0 for no such key
   * @param threshold how many of them give the key
   */
  public record Holders(long since, int shares, int threshold) {

    /** Its keys lie under the root key alone, as they always did. */
    public static final Holders NONE = new Holders(0, 0, 0);
  }

  /** A tenant under its first keys. */
  public static Tenant created(int number, long created, int keyEpoch, int cipherEpoch, long named, long sequence) {
    return new Tenant(number, created, sequence, keyEpoch, cipherEpoch, named, sequence, 0, 0, Life.UNTOUCHED);
  }

  /**
   * The state after one more entry of this stream; takes every event ever accepted.
   *
   * @param old the state so far, null before the first
   */
  static Tenant evolve(@Nullable Tenant old, Header header, TenantEvent event) {
    long sequence = header.sequence();
    return switch (event) {
      case TenantEvent.TenantCreated e -> created(e.number(), header.logTime(), TenantMutation.FIRST_EPOCH,
          TenantMutation.FIRST_EPOCH, sequence, sequence);
      case TenantEvent.TenantKeyRotated e -> existing(old, sequence).withKey(e.epoch(), sequence);
      case TenantEvent.CipherKeyRotated e -> existing(old, sequence).withCipherKey(e.epoch(), sequence);
      case TenantEvent.PayloadsEncryptedAnew e -> existing(old, sequence).withReencrypted(e.upTo(), sequence);
      case TenantEvent.TenantKeyRetired _,TenantEvent.CipherKeyImported _ -> existing(old, sequence).withLast(sequence);
      case TenantEvent.TenantErased _ -> existing(old, sequence).withErasure(sequence);
      case TenantEvent.TenantKeysErased _ -> existing(old, sequence).withLast(sequence);
      case TenantEvent.TenantPayloadsErased e -> existing(old, sequence).withCleared(e.upTo(), 0, sequence);
      case TenantEvent.TenantErasureCertified _ ->
        existing(old, sequence).withCleared(existing(old, sequence).life.cleared, sequence, sequence);
      case TenantEvent.TenantKeysMoved e ->
        existing(old, sequence).withHolders(new Holders(sequence, e.shardCommitments().size(), e.threshold()));
      case TenantEvent.TenantChanged e ->
        existing(old, sequence).withChanges(e.changes(), header.part(Part.VALUE).isPresent(), sequence);
    };
  }

  private static Tenant existing(@Nullable Tenant tenant, long sequence) {
    if (tenant == null) {
      throw new IllegalStateException("entry " + sequence + " is of a tenant that does not exist");
    }
    return tenant;
  }

  /** Whether payloads may be left under a tenant key before the current one. */
  public boolean isReencrypting() {
    return reencrypted < rotated && state() != State.ERASED;
  }

  /** What its users may do. */
  public State state() {
    if (life.erased != 0) {
      return State.ERASED;
    }
    return life.settings.is(TenantSetting.SEALED)
        ? State.SEALED
        : life.settings.is(TenantSetting.SUSPENDED) ? State.SUSPENDED : State.ACTIVE;
  }

  /** Whether no node has its keys in memory. */
  public boolean isWithoutKeys() {
    return state() == State.SEALED || state() == State.ERASED;
  }

  /** Whether its keys open by a key of its holders alone, besides the root key. */
  public boolean isHeld() {
    return life.holders.shares != 0;
  }

  /** What is set for it. */
  public TenantSettings settings() {
    return life.settings;
  }

  /** This record with another tenant key current since the entry at {@code sequence}. */
  private Tenant withKey(int epoch, long sequence) {
    return new Tenant(number, created, authorization, epoch, cipherEpoch, named, sequence, sequence, 0, life);
  }

  /** This record with another cipher key current since the entry at {@code sequence}. */
  private Tenant withCipherKey(int epoch, long sequence) {
    return new Tenant(number, created, authorization, keyEpoch, epoch, named, sequence, rotated, reencrypted, life);
  }

  /** This record with all payloads up to {@code upTo} under the current key, by the entry at {@code sequence}. */
  private Tenant withReencrypted(long upTo, long sequence) {
    return new Tenant(number, created, authorization, keyEpoch, cipherEpoch, named, sequence, rotated, upTo, life);
  }

  /** This record with its rights changed by the entry at {@code sequence}. */
  public Tenant withAuthorization(long sequence) {
    return new Tenant(number, created, sequence, keyEpoch, cipherEpoch, named, last, rotated, reencrypted, life);
  }

  /** This record with the entry at {@code sequence} as the newest of its stream. */
  private Tenant withLast(long sequence) {
    return new Tenant(number, created, authorization, keyEpoch, cipherEpoch, named, sequence, rotated, reencrypted,
        life);
  }

  /** This record with other settings, which rights may depend on, and perhaps another description, by the entry at {@code sequence}. */
  private Tenant withChanges(TenantSettings changes, boolean isDescribed, long sequence) {
    return new Tenant(number, created, sequence, keyEpoch, cipherEpoch, named, sequence, rotated, reencrypted,
        new Life(life.settings.with(changes), isDescribed ? sequence : life.described, life.erased, life.cleared,
            life.certified, life.holders));
  }

  /** This record, erased by the entry at {@code sequence}. */
  private Tenant withErasure(long sequence) {
    return new Tenant(number, created, sequence, keyEpoch, cipherEpoch, named, sequence, rotated, reencrypted,
        new Life(life.settings, 0, sequence, 0, 0, life.holders));
  }

  /** This record with its keys moved by the entry that {@code holders} names. */
  private Tenant withHolders(Holders holders) {
    return new Tenant(number, created, authorization, keyEpoch, cipherEpoch, named, holders.since, rotated,
        reencrypted,
        new Life(life.settings, life.described, life.erased, life.cleared, life.certified, holders));
  }

  /** This record as far as its erasure is by the entry at {@code sequence}. */
  private Tenant withCleared(long upTo, long certified, long sequence) {
    return new Tenant(number, created, authorization, keyEpoch, cipherEpoch, named, sequence, rotated, reencrypted,
        new Life(life.settings, 0, life.erased, upTo, certified, life.holders));
  }

  /** The life of a tenant. Codes are part of the stored form and never reused. */
  public enum State {
    /** Serves. */
    ACTIVE(1),
    /** Refuses reads and writes. */
    SUSPENDED(2),
    /** Has no keys in memory, and refuses them too. */
    SEALED(3),
    /** Is no more, but for its entries and its name. */
    ERASED(4);

    private final int code;

    State(int code) {
      this.code = code;
    }
  }

  /** The stored head, as docs/verify.md lays it out: in the oldest format that can say it. */
  public byte[] encode() {
    int format = !life.holders.equals(Holders.NONE)
        ? FORMAT_HELD
        : !life.equals(Life.UNTOUCHED) ? FORMAT_LIVED : rotated != 0 ? FORMAT_ROTATED : FORMAT;
    ByteBuffer out = ByteBuffer.allocate(2 + 4 + 1 + 8 + 8 + 4 + 4 + 8 + 8 + (format >= FORMAT_ROTATED ? 8 + 8 : 0)
        + (format >= FORMAT_LIVED ? 8 * 4 + life.settings.size() : 0) + (format >= FORMAT_HELD ? 8 + 1 + 1 : 0));
    out.putShort((short) format).putInt(number).put((byte) state().code).putLong(created).putLong(authorization)
        .putInt(keyEpoch).putInt(cipherEpoch).putLong(named).putLong(last);
    if (format >= FORMAT_ROTATED) {
      out.putLong(rotated).putLong(reencrypted);
    }
    if (format >= FORMAT_LIVED) {
      life.settings.put(out.putLong(life.described).putLong(life.erased).putLong(life.cleared).putLong(life.certified));
    }
    if (format >= FORMAT_HELD) {
      out.putLong(life.holders.since).put((byte) life.holders.shares).put((byte) life.holders.threshold);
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
        format >= FORMAT_LIVED ? life(in, format) : Life.UNTOUCHED);
    if (tenant.state().code != state) {
      throw new IllegalArgumentException("tenant state " + state + " is unknown to this version");
    }
    return tenant;
  }

  private static Life life(ByteBuffer in, int format) {
    long described = in.getLong();
    long erased = in.getLong();
    long cleared = in.getLong();
    long certified = in.getLong();
    TenantSettings settings = TenantSettings.read(in);
    return new Life(settings, described, erased, cleared, certified, format < FORMAT_HELD
        ? Holders.NONE
        : new Holders(in.getLong(), Byte.toUnsignedInt(in.get()), Byte.toUnsignedInt(in.get())));
  }
}
