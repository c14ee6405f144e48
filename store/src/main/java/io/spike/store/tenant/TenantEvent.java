package io.spike.store.tenant;

import io.spike.store.cluster.Cluster;
import io.spike.store.cluster.FeatureLevel;
import io.spike.store.entry.EntryKind;
import io.spike.store.entry.Event;
import io.spike.store.entry.Fields;
import io.spike.store.entry.Header;
import io.spike.store.entry.MutableState;
import io.spike.store.entry.PayloadKey;
import io.spike.store.entry.PayloadType;
import io.spike.store.entry.Subject;
import io.spike.store.entry.Usage;
import io.spike.store.proposal.Command;
import io.spike.store.proposal.EncryptionContext;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

/**
 * Log events that create, change or erase a tenant, or its keys. The tenant key encrypts its stored data; the cipher
 * key serves the encryption API. Those that are also {@link TenantCommand}s are proposed as they are.
 */
public sealed interface TenantEvent extends Event {

  /** Tenant {@code number}, greater than 0, was created with its first keys. */
  record TenantCreated(int number) implements TenantEvent, TenantCommand {

    @Override
    public EntryKind kind() {
      return EntryKind.TENANT_CREATED;
    }

    @Override
    public Command resolve(String path, EncryptionContext context) {
      return new TenantCreated(context.nextTenant());
    }

    @Override
    public byte[] encodeData() {
      return ByteBuffer.allocate(4).putInt(number).array();
    }

    @Override
    public void writeTo(io.spike.store.proto.Command.Builder out) {
      out.getCreateTenantBuilder().setNumber(number);
    }
  }

  /** The writes of {@code tenant} are now encrypted with the key of {@code epoch}, which is in the entry's keys. */
  record TenantKeyRotated(int tenant, int epoch) implements TenantEvent {

    @Override
    public EntryKind kind() {
      return EntryKind.TENANT_KEY_ROTATED;
    }

    @Override
    public byte[] encodeData() {
      return ByteBuffer.allocate(4 + 4).putInt(tenant).putInt(epoch).array();
    }
  }

  /**
   * Payloads of {@code tenant} were re-encrypted in place with its key of {@code epoch}; commitments are unchanged.
   *
   * @param upTo no payload up to this sequence uses an older key
   * @param payloads the re-encrypted payloads, ascending
   */
  record PayloadsReencrypted(int tenant, int epoch, long upTo, List<PayloadKey> payloads) implements TenantEvent {

    @Override
    public EntryKind kind() {
      return EntryKind.PAYLOADS_ENCRYPTED_ANEW;
    }

    @Override
    public byte[] encodeData() {
      ByteBuffer out = ByteBuffer.allocate(4 + 4 + 8 + 4 + 9 * payloads.size()).putInt(tenant);
      out.putInt(epoch).putLong(upTo).putInt(payloads.size());
      payloads.forEach(payload -> out.putLong(payload.sequence()).put((byte) payload.type().code()));
      return out.array();
    }
  }

  /**
   * The key of {@code epoch} of {@code tenant}, added by {@code entry}, was removed. That entry's other keys, if any,
   * move into this entry's keys.
   */
  record TenantKeyRetired(int tenant, int epoch, long entry) implements TenantEvent, TenantCommand {

    @Override
    public EntryKind kind() {
      return EntryKind.TENANT_KEY_RETIRED;
    }

    @Override
    public byte[] encodeData() {
      return ByteBuffer.allocate(4 + 4 + 8).putInt(tenant).putInt(epoch).putLong(entry).array();
    }

    @Override
    public void writeTo(io.spike.store.proto.Command.Builder out) {
      out.getRetireTenantKeyBuilder().setTenant(tenant).setEpoch(epoch).setEntry(entry);
    }
  }

  /** The cipher of {@code tenant} can decrypt with one more key, which is in the entry's keys. */
  record CipherKeyImported(int tenant) implements TenantEvent, TenantCommand {

    @Override
    public EntryKind kind() {
      return EntryKind.CIPHER_KEY_IMPORTED;
    }

    @Override
    public byte[] encodeData() {
      return ByteBuffer.allocate(4).putInt(tenant).array();
    }

    @Override
    public void writeTo(io.spike.store.proto.Command.Builder out) {
      out.getImportCipherKeyBuilder().setTenant(tenant);
    }
  }

  /**
   * The cipher of {@code tenant} now encrypts with the key of cipher epoch {@code epoch}, which is in the entry's keys.
   * Older keys still decrypt.
   */
  record CipherKeyRotated(int tenant, int epoch) implements TenantEvent {

    @Override
    public EntryKind kind() {
      return EntryKind.CIPHER_KEY_ROTATED;
    }

    @Override
    public byte[] encodeData() {
      return ByteBuffer.allocate(4 + 4).putInt(tenant).putInt(epoch).array();
    }
  }

  /**
   * Settings of {@code tenant} changed, and possibly its permissions. A changed description is in the entry's value.
   *
   * @param changes the settings that changed
   */
  record TenantChanged(int tenant, TenantSettings changes) implements TenantEvent, TenantCommand {

    /** In a mutation with a name, refers to the tenant that the same proposal creates. */
    public static final int NEW = 0;

    @Override
    public Command resolve(String path, EncryptionContext context) {
      return tenant == NEW && !path.isEmpty() ? new TenantChanged(context.nextTenant(), changes) : this;
    }

    @Override
    public EntryKind kind() {
      return EntryKind.TENANT_CHANGED;
    }

    @Override
    public int minFeatureLevel() {
      return changes.values().containsKey(TenantSetting.MAX_STORED_BYTES)
          ? FeatureLevel.STORED_BYTES_LIMIT
          : kind().minFeatureLevel();
    }

    @Override
    public byte[] encodeData() {
      return changes.put(ByteBuffer.allocate(4 + changes.encodedSize()).putInt(tenant)).array();
    }

    @Override
    public RequestFingerprint fingerprint() {
      return RequestFingerprint.of(kind(), changes.values().entrySet().stream()
          .flatMap(change -> Stream.of((long) change.getKey().code(), change.getValue())).toList());
    }

    @Override
    public void writeTo(io.spike.store.proto.Command.Builder out) {
      out.getChangeTenantBuilder().setTenant(tenant).addAllSettings(changes.toProto());
    }
  }

  /** The tenant was erased. */
  record TenantErased(int tenant) implements TenantEvent, TenantCommand {

    @Override
    public EntryKind kind() {
      return EntryKind.TENANT_ERASED;
    }

    @Override
    public byte[] encodeData() {
      return ByteBuffer.allocate(4).putInt(tenant).array();
    }

    @Override
    public void writeTo(io.spike.store.proto.Command.Builder out) {
      out.getEraseTenantBuilder().setTenant(tenant);
    }
  }

  /**
   * The keys of {@code tenant} were rewrapped and moved into this entry's keys, with all other keys of their rows. They
   * are now wrapped either by a tenant-held key and then the root key, or by only the root key again.
   *
   * @param threshold shards needed to reconstruct the tenant-held key; 0 if there no longer is one
   * @param keyCheck that key's key-check value; empty for none. Not copied
   * @param shardCommitments commitments of shards 1..n; empty for none
   * @param entries sequences of the entries that held the keys, ascending, never empty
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
    public byte[] encodeData() {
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
      return new TenantKeysMoved(tenant, threshold, Fields.readBytes(in, shares == 0 ? 0 : 32),
          Fields.readHashes(in, shares),
          Fields.readNumbers(in));
    }
  }

  /** The cleanup steps for an erased tenant. */
  sealed interface ErasureStep extends TenantEvent, TenantCommand {

    int tenant();
  }

  /**
   * The keys of {@code tenant} that {@code entry} added were removed. That entry's other keys, if any, move into this
   * entry's keys.
   */
  record TenantKeysErased(int tenant, long entry) implements ErasureStep {

    @Override
    public EntryKind kind() {
      return EntryKind.TENANT_KEYS_ERASED;
    }

    @Override
    public byte[] encodeData() {
      return ByteBuffer.allocate(4 + 8).putInt(tenant).putLong(entry).array();
    }

    @Override
    public void writeTo(io.spike.store.proto.Command.Builder out) {
      out.getEraseTenantKeysBuilder().setTenant(tenant).setEntry(entry);
    }
  }

  /** Up to the entry at {@code upTo} no payload of tenant {@code tenant} is left. */
  record TenantPayloadsErased(int tenant, long upTo) implements ErasureStep {

    @Override
    public EntryKind kind() {
      return EntryKind.TENANT_PAYLOADS_ERASED;
    }

    @Override
    public byte[] encodeData() {
      return ByteBuffer.allocate(4 + 8).putInt(tenant).putLong(upTo).array();
    }

    @Override
    public void writeTo(io.spike.store.proto.Command.Builder out) {
      out.getEraseTenantPayloadsBuilder().setTenant(tenant).setUpTo(upTo);
    }
  }

  /** No node's files hold the data of {@code tenant} that entries up to {@code upTo} removed. */
  record TenantErasureCertified(int tenant, long upTo) implements ErasureStep {

    @Override
    public EntryKind kind() {
      return EntryKind.TENANT_ERASURE_CERTIFIED;
    }

    @Override
    public byte[] encodeData() {
      return ByteBuffer.allocate(4 + 8).putInt(tenant).putLong(upTo).array();
    }

    @Override
    public void writeTo(io.spike.store.proto.Command.Builder out) {
      out.getCertifyErasureBuilder().setTenant(tenant).setUpTo(upTo);
    }
  }

  @Override
  default long lastSequence(byte[] head) {
    return Tenant.decode(head).lastSequence();
  }

  @Override
  default void evolve(Header header, MutableState state) {
    if (this instanceof PayloadsReencrypted e) {
      e.payloads().forEach(payload -> state.replacePayload(payload, e.epoch()));
    }
    byte[] head = state.head();
    Tenant old = head == null ? null : Tenant.decode(head);
    long before = old == null ? 0 : old.lifecycle().clearedUpTo();
    Tenant tenant = Tenant.evolve(old, header, this);
    state.putHead(tenant.encode());
    switch (this) {
      case TenantCreated e -> Cluster.addTenant(state, e.number());
      case PayloadsReencrypted _ -> {
        if (!tenant.isReencrypting()) {
          state.recordRemoval();
        }
      }
      case TenantErased e -> state.putHead(Subject.USE, Usage.stream(e.tenant()), Usage.NONE.encode());
      case TenantKeysErased e -> state.removeKeys(e.entry());
      case TenantPayloadsErased e -> {
        state.removePayloads(e.tenant(), before + 1, e.upTo());
        if (e.upTo() == tenant.lifecycle().erasureSequence()) {
          // Rewrite files only once, when everything is gone; the keys were removed earlier.
          state.recordRemoval();
        }
      }
      case TenantKeysMoved e -> {
        state.recordRemoval();
        e.entries().forEach(state::removeKeys);
      }
      case TenantKeyRetired e -> {
        state.recordRemoval();
        state.removeKeys(e.entry());
      }
      case TenantKeyRotated _,CipherKeyImported _,CipherKeyRotated _,TenantChanged _,TenantErasureCertified _ -> {
      }
    }
  }

  static TenantEvent read(EntryKind kind, ByteBuffer in) {
    return switch (kind) {
      case TENANT_CREATED -> new TenantCreated(in.getInt());
      case TENANT_KEY_ROTATED -> new TenantKeyRotated(in.getInt(), in.getInt());
      case PAYLOADS_ENCRYPTED_ANEW -> new PayloadsReencrypted(in.getInt(), in.getInt(), in.getLong(), payloads(in));
      case TENANT_KEY_RETIRED -> new TenantKeyRetired(in.getInt(), in.getInt(), in.getLong());
      case CIPHER_KEY_IMPORTED -> new CipherKeyImported(in.getInt());
      case CIPHER_KEY_ROTATED -> new CipherKeyRotated(in.getInt(), in.getInt());
      case TENANT_CHANGED -> new TenantChanged(in.getInt(), TenantSettings.read(in));
      case TENANT_KEYS_MOVED -> TenantKeysMoved.read(in);
      case TENANT_ERASED -> new TenantErased(in.getInt());
      case TENANT_KEYS_ERASED -> new TenantKeysErased(in.getInt(), in.getLong());
      case TENANT_PAYLOADS_ERASED -> new TenantPayloadsErased(in.getInt(), in.getLong());
      case TENANT_ERASURE_CERTIFIED -> new TenantErasureCertified(in.getInt(), in.getLong());
      default -> throw new IllegalArgumentException("kind " + kind + " is not a tenant event");
    };
  }

  private static List<PayloadKey> payloads(ByteBuffer in) {
    int n = in.getInt();
    if (n < 0 || n > in.remaining() / 9) {
      throw new IllegalArgumentException("event data is truncated: expected " + n + " payloads");
    }
    List<PayloadKey> payloads = new ArrayList<>(n);
    for (int i = 0; i < n; i++) {
      payloads.add(new PayloadKey(in.getLong(), PayloadType.of(in.get())));
    }
    return List.copyOf(payloads);
  }
}
