package io.spike.store.tenant;

import io.spike.store.entry.Use;
import io.spike.store.entry.Subject;
import io.spike.store.cluster.Cluster;
import io.spike.store.entry.EntryKind;
import io.spike.store.entry.Event;
import io.spike.store.entry.Fields;
import io.spike.store.entry.Fold;
import io.spike.store.entry.Header;
import io.spike.store.entry.Part;
import io.spike.store.entry.PayloadKey;
import io.spike.store.proposal.Command;
import io.spike.store.proposal.LogAtEncryption;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

/** What happens to a tenant's record and keys. Those that are {@link TenantCommand}s too are proposed as they will stand in the log. */
public sealed interface TenantEvent extends Event {

  /** Tenant {@code number}, greater than 0, exists, under its first keys. */
  record TenantCreated(int number) implements TenantEvent, TenantCommand {

    @Override
    public EntryKind kind() {
      return EntryKind.TENANT_CREATED;
    }

    @Override
    public Command completed(String path, LogAtEncryption log) {
      return new TenantCreated(log.nextTenant());
    }

    @Override
    public byte[] facts() {
      return ByteBuffer.allocate(4).putInt(number).array();
    }

    @Override
    public void write(io.spike.store.proto.Command.Builder out) {
      out.getCreateTenantBuilder().setNumber(number);
    }
  }

  /** What tenant {@code tenant} writes is encrypted under the key of {@code epoch}, which lies in the entry's keys. */
  record TenantKeyRotated(int tenant, int epoch) implements TenantEvent {

    @Override
    public EntryKind kind() {
      return EntryKind.TENANT_KEY_ROTATED;
    }

    @Override
    public byte[] facts() {
      return ByteBuffer.allocate(4 + 4).putInt(tenant).putInt(epoch).array();
    }
  }

  /**
   * Payloads of tenant {@code tenant} lie encrypted anew where they were, under its key of {@code epoch}; commitments are the
   * same.
   *
   * @param upTo up to this sequence none is left under an older key
   * @param payloads those that were encrypted anew, ascending
   */
  record PayloadsEncryptedAnew(int tenant, int epoch, long upTo, List<PayloadKey> payloads) implements TenantEvent {

    @Override
    public EntryKind kind() {
      return EntryKind.PAYLOADS_ENCRYPTED_ANEW;
    }

    @Override
    public byte[] facts() {
      ByteBuffer out = ByteBuffer.allocate(4 + 4 + 8 + 4 + 9 * payloads.size()).putInt(tenant);
      out.putInt(epoch).putLong(upTo).putInt(payloads.size());
      payloads.forEach(payload -> out.putLong(payload.sequence()).put((byte) payload.part().code()));
      return out.array();
    }
  }

  /**
   * The key of {@code epoch} of tenant {@code tenant}, which entry {@code entry} brought, is removed. What else that entry
   * brought lies in this entry's keys; it has none where that was all.
   */
  record TenantKeyRetired(int tenant, int epoch, long entry) implements TenantEvent, TenantCommand {

    @Override
    public EntryKind kind() {
      return EntryKind.TENANT_KEY_RETIRED;
    }

    @Override
    public byte[] facts() {
      return ByteBuffer.allocate(4 + 4 + 8).putInt(tenant).putInt(epoch).putLong(entry).array();
    }

    @Override
    public void write(io.spike.store.proto.Command.Builder out) {
      out.getRetireTenantKeyBuilder().setTenant(tenant).setEpoch(epoch).setEntry(entry);
    }
  }

  /** The cipher of tenant {@code tenant} decrypts with one more key, which lies in the entry's keys. */
  record CipherKeyImported(int tenant) implements TenantEvent, TenantCommand {

    @Override
    public EntryKind kind() {
      return EntryKind.CIPHER_KEY_IMPORTED;
    }

    @Override
    public byte[] facts() {
      return ByteBuffer.allocate(4).putInt(tenant).array();
    }

    @Override
    public void write(io.spike.store.proto.Command.Builder out) {
      out.getImportCipherKeyBuilder().setTenant(tenant);
    }
  }

  /**
   * The cipher of tenant {@code tenant} encrypts under the key of {@code epoch}, an epoch of its own, which lies in the entry's
   * keys. It decrypts with all older ones, too.
   */
  record CipherKeyRotated(int tenant, int epoch) implements TenantEvent {

    @Override
    public EntryKind kind() {
      return EntryKind.CIPHER_KEY_ROTATED;
    }

    @Override
    public byte[] facts() {
      return ByteBuffer.allocate(4 + 4).putInt(tenant).putInt(epoch).array();
    }
  }

  /**
   * Settings of tenant {@code tenant} are others from here on, and with them perhaps its rights. Where its description changed too, the
   * entry's value has that.
   *
   * @param changes those that changed
   */
  record TenantChanged(int tenant, TenantSettings changes) implements TenantEvent, TenantCommand {

    /** Stands in a wish for the tenant that the same proposal creates. */
    public static final int NEW = 0;

    @Override
    public Command completed(String path, LogAtEncryption log) {
      return tenant == NEW ? new TenantChanged(log.nextTenant(), changes) : this;
    }

    @Override
    public EntryKind kind() {
      return EntryKind.TENANT_CHANGED;
    }

    @Override
    public byte[] facts() {
      return changes.put(ByteBuffer.allocate(4 + changes.size()).putInt(tenant)).array();
    }

    @Override
    public RequestFingerprint asked() {
      return RequestFingerprint.of(kind(), changes.values().entrySet().stream()
          .flatMap(change -> Stream.of((long) change.getKey().code(), change.getValue())).toList());
    }

    @Override
    public void write(io.spike.store.proto.Command.Builder out) {
      out.getChangeTenantBuilder().setTenant(tenant).addAllSettings(changes.encoded());
    }
  }

  /** Tenant {@code tenant} is no more. */
  record TenantErased(int tenant) implements TenantEvent, TenantCommand {

    @Override
    public EntryKind kind() {
      return EntryKind.TENANT_ERASED;
    }

    @Override
    public byte[] facts() {
      return ByteBuffer.allocate(4).putInt(tenant).array();
    }

    @Override
    public void write(io.spike.store.proto.Command.Builder out) {
      out.getEraseTenantBuilder().setTenant(tenant);
    }
  }

  /**
   * The keys of tenant {@code tenant} lie wrapped anew in this entry's keys, with all else that was in the rows they were in: under a
   * key that its holders have in shards, and what that gives under the root key; or under the root key alone again.
   *
   * @param threshold how many shards give the key of the holders; 0 where there is none any more
   * @param keyCheck tells that key from any other; empty for none. Not copied
   * @param shardCommitments of shards 1..n; none for none
   * @param entries whose keys they were, sequences, ascending, never empty
   */
  @SuppressWarnings("ArrayRecordComponent") // never compared
  record TenantKeysMoved(int tenant, int threshold, byte[] keyCheck, List<byte[]> shardCommitments, List<Long> entries)
      implements
        TenantEvent {

    @Override
    public EntryKind kind() {
      return EntryKind.TENANT_KEYS_MOVED;
    }

    @Override
    public byte[] facts() {
      ByteBuffer out = ByteBuffer
          .allocate(4 + 1 + 1 + keyCheck.length + 32 * shardCommitments.size() + Fields.size(entries));
      out.putInt(tenant).put((byte) shardCommitments.size()).put((byte) threshold).put(keyCheck);
      shardCommitments.forEach(out::put);
      return Fields.putNumbers(out, entries).array();
    }

    private static TenantKeysMoved read(ByteBuffer in) {
      int tenant = in.getInt();
      int shares = Byte.toUnsignedInt(in.get());
      int threshold = Byte.toUnsignedInt(in.get());
      return new TenantKeysMoved(tenant, threshold, Fields.bytes(in, shares == 0 ? 0 : 32), Fields.hashes(in, shares),
          Fields.numbers(in));
    }
  }

  /** What becomes of a tenant that was erased. */
  sealed interface OfErased extends TenantEvent, TenantCommand {

    /** Its number. */
    int tenant();
  }

  /**
   * The keys of tenant {@code tenant} that entry {@code entry} brought are gone. What else that entry brought lies in this entry's keys; it has
   * none where that was all.
   */
  record TenantKeysErased(int tenant, long entry) implements OfErased {

    @Override
    public EntryKind kind() {
      return EntryKind.TENANT_KEYS_ERASED;
    }

    @Override
    public byte[] facts() {
      return ByteBuffer.allocate(4 + 8).putInt(tenant).putLong(entry).array();
    }

    @Override
    public void write(io.spike.store.proto.Command.Builder out) {
      out.getEraseTenantKeysBuilder().setTenant(tenant).setEntry(entry);
    }
  }

  /** Up to the entry at {@code upTo} no payload of tenant {@code tenant} is left. */
  record TenantPayloadsErased(int tenant, long upTo) implements OfErased {

    @Override
    public EntryKind kind() {
      return EntryKind.TENANT_PAYLOADS_ERASED;
    }

    @Override
    public byte[] facts() {
      return ByteBuffer.allocate(4 + 8).putInt(tenant).putLong(upTo).array();
    }

    @Override
    public void write(io.spike.store.proto.Command.Builder out) {
      out.getEraseTenantPayloadsBuilder().setTenant(tenant).setUpTo(upTo);
    }
  }

  /** What entries up to {@code upTo} removed of tenant {@code tenant} is in no file of any node. */
  record TenantErasureCertified(int tenant, long upTo) implements OfErased {

    @Override
    public EntryKind kind() {
      return EntryKind.TENANT_ERASURE_CERTIFIED;
    }

    @Override
    public byte[] facts() {
      return ByteBuffer.allocate(4 + 8).putInt(tenant).putLong(upTo).array();
    }

    @Override
    public void write(io.spike.store.proto.Command.Builder out) {
      out.getCertifyErasureBuilder().setTenant(tenant).setUpTo(upTo);
    }
  }

  @Override
  default long last(byte[] head) {
    return Tenant.decode(head).last();
  }

  @Override
  default void evolve(Header header, Fold fold) {
    if (this instanceof PayloadsEncryptedAnew e) {
      e.payloads().forEach(payload -> fold.renew(payload, e.epoch()));
    }
    byte[] head = fold.head();
    Tenant old = head == null ? null : Tenant.decode(head);
    long before = old == null ? 0 : old.life().cleared();
    Tenant tenant = Tenant.evolve(old, header, this);
    fold.put(tenant.encode());
    switch (this) {
      case TenantCreated e -> Cluster.addTenant(fold, e.number());
      case PayloadsEncryptedAnew _ -> {
        if (!tenant.isReencrypting()) {
          fold.noteRemoval();
        }
      }
      case TenantErased e -> fold.put(Subject.USE, Use.stream(e.tenant()), Use.NONE.encode());
      case TenantKeysErased e -> fold.removeKeys(e.entry());
      case TenantPayloadsErased e -> {
        fold.removePayloads(e.tenant(), before + 1, e.upTo());
        if (e.upTo() == tenant.life().erased()) {
          // Files are rewritten once, when all is gone: keys went before.
          fold.noteRemoval();
        }
      }
      case TenantKeysMoved e -> {
        fold.noteRemoval();
        e.entries().forEach(fold::removeKeys);
      }
      case TenantKeyRetired e -> {
        fold.noteRemoval();
        fold.removeKeys(e.entry());
      }
      case TenantKeyRotated _,CipherKeyImported _,CipherKeyRotated _,TenantChanged _,TenantErasureCertified _ -> {
      }
    }
  }

  /** Reads what {@link #facts} gave, of a kind about a tenant. */
  static TenantEvent read(EntryKind kind, ByteBuffer in) {
    return switch (kind) {
      case TENANT_CREATED -> new TenantCreated(in.getInt());
      case TENANT_KEY_ROTATED -> new TenantKeyRotated(in.getInt(), in.getInt());
      case PAYLOADS_ENCRYPTED_ANEW -> new PayloadsEncryptedAnew(in.getInt(), in.getInt(), in.getLong(), payloads(in));
      case TENANT_KEY_RETIRED -> new TenantKeyRetired(in.getInt(), in.getInt(), in.getLong());
      case CIPHER_KEY_IMPORTED -> new CipherKeyImported(in.getInt());
      case CIPHER_KEY_ROTATED -> new CipherKeyRotated(in.getInt(), in.getInt());
      case TENANT_CHANGED -> new TenantChanged(in.getInt(), TenantSettings.read(in));
      case TENANT_KEYS_MOVED -> TenantKeysMoved.read(in);
      case TENANT_ERASED -> new TenantErased(in.getInt());
      case TENANT_KEYS_ERASED -> new TenantKeysErased(in.getInt(), in.getLong());
      case TENANT_PAYLOADS_ERASED -> new TenantPayloadsErased(in.getInt(), in.getLong());
      case TENANT_ERASURE_CERTIFIED -> new TenantErasureCertified(in.getInt(), in.getLong());
      default -> throw new IllegalArgumentException("kind " + kind + " is not about a tenant");
    };
  }

  private static List<PayloadKey> payloads(ByteBuffer in) {
    int n = in.getInt();
    if (n < 0 || n > in.remaining() / 9) {
      throw new IllegalArgumentException("facts name " + n + " payloads and hold fewer");
    }
    List<PayloadKey> payloads = new ArrayList<>(n);
    for (int i = 0; i < n; i++) {
      payloads.add(new PayloadKey(in.getLong(), Part.of(in.get())));
    }
    return List.copyOf(payloads);
  }
}
