package io.spike.store;

import static io.spike.store.proposal.ProtoFields.wrap;

import io.spike.store.audit.AccessFrame;
import io.spike.store.audit.AccessRecord;
import io.spike.store.audit.AuditEvent;
import io.spike.store.cluster.Cluster;
import io.spike.store.crypto.AuditEnvelope;
import io.spike.store.crypto.DecryptionException;
import io.spike.store.crypto.Hpke;
import io.spike.store.crypto.Labels;
import io.spike.store.crypto.SealedException;
import io.spike.store.crypto.SecretBytes;
import io.spike.store.entry.BlindedName;
import io.spike.store.log.LogStore;
import io.spike.store.node.NodeErasure;
import io.spike.store.projection.UnsealedState;
import io.spike.store.proposal.Caller;
import io.spike.store.proposal.ControlProposalBuilder;
import io.spike.store.proto.SectionList;
import io.spike.store.segment.RecordBatch;
import io.spike.store.segment.Section;
import io.spike.store.tenant.Tenant;
import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.List;
import java.util.function.Supplier;

/**
 * Encrypts and decrypts access records, the audit records of requests that this node has served: first while they wait
 * on the node's disk, then as batches in log entries. Thread-safe. While the store is sealed, records can still be
 * encrypted for later; everything else throws {@link SealedException}.
 */
public final class AccessRecordCrypto {

  private static final int SYSTEM = 0;
  /** First byte of a pending record, which says what decrypts it: here the tenant's name key, which never rotates. */
  private static final byte BY_NAME_KEY = 1;
  /** The key pair whose public half lets a sealed node encrypt what it can decrypt only once unsealed. */
  private static final byte BY_SEAL_TIME_KEY = 2;

  private final LogStore log;
  private final Supplier<UnsealedState> unsealed;

  AccessRecordCrypto(LogStore log, Supplier<UnsealedState> unsealed) {
    this.log = log;
    this.unsealed = unsealed;
  }

  /**
   * A record that is not yet in the log.
   *
   * @param tenant the tenant whose records it belongs to
   * @param encrypted not copied
   */
  @SuppressWarnings("ArrayRecordComponent") // never compared
  public record EncryptedRecord(int tenant, byte[] encrypted) {

    @Override
    public String toString() {
      return "EncryptedRecord[" + Integer.toUnsignedString(tenant) + "]";
    }
  }

  /**
   * Encrypts a record for storage until it is in the log; takes microseconds. A sealed node can do this only for the
   * system tenant.
   *
   * @param tenant tenant name; the system tenant is used if it is unknown or its keys are not in memory
   * @throws SealedException if there is no key and the record is another tenant's, or the cluster is not initialized
   */
  public EncryptedRecord encrypt(String tenant, AccessRecord record) {
    try {
      UnsealedState unsealedState = unsealed.get();
      int tenantNumber = unsealedState.tenants().number(tenant)
          .filter(known -> !isWithoutKeys(known) && !unsealedState.isUnavailable(known))
          .orElse(SYSTEM);
      return encrypt(tenantNumber, record);
    } catch (SealedException e) {
      if (!tenant.isEmpty()) {
        throw e;
      }
      return new EncryptedRecord(SYSTEM, withKeyType(BY_SEAL_TIME_KEY, encryptToSealTimeKey(record.encode())));
    }
  }

  /** The same for a tenant whose keys must be in memory. */
  public EncryptedRecord encrypt(int tenant, AccessRecord record) {
    return new EncryptedRecord(tenant, withKeyType(BY_NAME_KEY,
        SealManager.requireKeys(unsealed.get(), tenant).journalCipher().encrypt(record.encode())));
  }

  private boolean isWithoutKeys(int tenantNumber) {
    Tenant tenant = log.state().tenants().get(tenantNumber);
    return tenant != null && tenant.isSealedOrErased();
  }

  private static byte[] withKeyType(byte key, byte[] encrypted) {
    return ByteBuffer.allocate(1 + encrypted.length).put(key).put(encrypted).array();
  }

  /** The bytes of a record that {@link #encrypt} encrypted. */
  public byte[] decrypt(int tenant, byte[] encrypted) throws DecryptionException {
    byte[] ciphertext = Arrays.copyOfRange(encrypted, 1, encrypted.length);
    return switch (encrypted[0]) {
      case BY_NAME_KEY -> SealManager.requireKeys(unsealed.get(), tenant).journalCipher().decrypt(ciphertext);
      case BY_SEAL_TIME_KEY -> decryptBySealTimeKey(ciphertext);
      default -> throw new DecryptionException("unknown key type " + encrypted[0]);
    };
  }

  /** Drops the keys that a tenant's pending records have shared so far; later records get a new one. */
  public void endBatch(int tenant) {
    unsealed.get().keys().of(tenant).ifPresent(keys -> keys.journalCipher().endBatch());
  }

  /**
   * Encrypts content so that this cluster's nodes can decrypt it once unsealed.
   *
   * @throws SealedException if the cluster is not initialized
   */
  public byte[] encryptToSealTimeKey(byte[] content) {
    Cluster cluster = log.state().cluster();
    if (cluster == null) {
      throw new SealedException("the cluster is not initialized");
    }
    return Hpke.encrypt(cluster.sealPublicKey(), hpkeInfo(cluster.clusterId()), content);
  }

  public byte[] decryptBySealTimeKey(byte[] encrypted) throws DecryptionException {
    UnsealedState unsealedState = unsealed.get();
    try (SecretBytes key = unsealedState.keys().sealTimeKey()) {
      return Hpke.decrypt(key, hpkeInfo(unsealedState.keys().root().clusterId()), encrypted);
    }
  }

  private static byte[] hpkeInfo(byte[] clusterId) {
    return ByteBuffer.allocate(Labels.SEAL_TIME.length() + clusterId.length).put(Labels.SEAL_TIME.bytes())
        .put(clusterId)
        .array();
  }

  /**
   * Builds the control proposal that stores a tenant's access records.
   *
   * @param caller this node; its {@code policy} field holds the reason for the audit record
   * @param node the node's name
   * @param processStart identifies the node's process start
   * @param firstNumber number of the first record; the others are consecutive
   * @param records as returned by {@link #decrypt}
   */
  public byte[] buildProposal(int tenant, Caller caller, String node, long processStart, long firstNumber,
      List<byte[]> records) {
    UnsealedState unsealedState = unsealed.get();
    AccessFrame frame = AccessFrame.of(firstNumber, records);
    return new ControlProposalBuilder(unsealedState.keys().root(), SealManager.requireKeys(unsealedState, tenant),
        caller,
        new AuditEvent.AccessRecorded(node, processStart, firstNumber, frame.lastNumber(), frame.root()))
        .target(NodeErasure.stream(node))
        .value(frame.encode()).encrypt();
  }

  /** Consecutive records of one tenant, with the fields of {@link #buildProposal}. */
  public record TenantRecords(int tenant, long processStart, long firstNumber, List<byte[]> records) {}

  /** Builds the control proposal that stores the records of several tenants in one entry of a compacted log. */
  public byte[] buildBatchProposal(String node, List<TenantRecords> tenants) {
    UnsealedState unsealedState = unsealed.get();
    SectionList.Builder batch = SectionList.newBuilder().setNode(node);
    for (TenantRecords each : tenants) {
      AccessFrame frame = AccessFrame.of(each.firstNumber, each.records);
      Section section = new Section(each.tenant, each.processStart, each.firstNumber, frame.lastNumber(), 0,
          frame.root());
      batch.addSectionsBuilder().setSection(wrap(section.encode())).setRecords(
          wrap(AuditEnvelope.encrypt(SealManager.requireKeys(unsealedState, each.tenant), section.root(),
              frame.encode())));
    }
    return ControlProposalBuilder.buildUnencrypted(unsealedState.keys().root().epoch(), BlindedName.NONE,
        new RecordBatch(batch.build()));
  }

}
