package io.spike.store.tenant;

import static org.assertj.core.api.Assertions.assertThat;

import io.spike.store.crypto.Payload;
import io.spike.store.crypto.WrappedKey;
import io.spike.store.entry.PayloadInfo;
import io.spike.store.entry.PayloadKey;
import io.spike.store.entry.PayloadType;
import io.spike.store.metadata.MetadataEvent;
import io.spike.store.proposal.Command;
import io.spike.store.proposal.Refusal;
import io.spike.store.rocks.Family;
import io.spike.store.rocks.RowKeys;
import io.spike.store.tenant.TenantCommand.Reencrypt;
import io.spike.store.tenant.TenantEvent.TenantKeyRetired;
import io.spike.store.testing.InMemoryLogView;
import java.nio.ByteBuffer;
import java.util.List;
import org.junit.jupiter.api.Test;

class TenantKeyDeciderTest {

  private static final long ROTATED_AT = 2100;
  private static final int PAYLOAD_SIZE = 64;
  private static final Command ROTATE = new TenantCommand.RotateTenantKey(0);

  private final InMemoryLogView log = new InMemoryLogView();

  @Test
  void rotationNeedsExactlyNextKey() {
    givenReencryptedUpTo(ROTATED_AT);
    log.assertRefuses(ROTATE, new Refusal.Malformed());
    log.proposedKeys = List.of(key(WrappedKey.Type.CIPHER, 3));
    log.assertRefuses(ROTATE, new Refusal.Malformed());
    log.proposedKeys = List.of(key(WrappedKey.Type.TENANT, 3));
    assertThat(log.assertAccepts(ROTATE).event()).isEqualTo(new TenantEvent.TenantKeyRotated(0, 3));
    givenReencryptedUpTo(ROTATED_AT - 1);
    log.assertRefuses(ROTATE, new Refusal.NothingNew());
  }

  @Test
  void reencryptionAdvancesInBoundedSteps() {
    log.append((int) ROTATED_AT, new MetadataEvent.MetadataWritten());
    givenReencryptedUpTo(10);
    log.assertRefuses(reencrypt(10), new Refusal.NothingNew());
    log.assertAccepts(reencrypt(10 + TenantKeyDecider.MAX_ENTRIES));
    log.assertRefuses(reencrypt(11 + TenantKeyDecider.MAX_ENTRIES), new Refusal.Malformed());
    givenReencryptedUpTo(ROTATED_AT - 1);
    log.assertAccepts(reencrypt(ROTATED_AT));
    log.assertRefuses(reencrypt(ROTATED_AT + 1), new Refusal.Malformed());
  }

  @Test
  void reencryptionReplacesExactlyPayloadsUnderOldKey() {
    givenReencryptedUpTo(0);
    PayloadKey old = appendPayload(PayloadType.VALUE, 1);
    appendPayload(PayloadType.VALUE, 2);
    appendPayload(PayloadType.KEYS, 0);
    log.assertRefuses(reencrypt(3), new Refusal.NothingNew());
    log.assertRefuses(reencrypt(3, new Reencrypt.Replacement(old, ciphertext(1))), new Refusal.Malformed());
    log.assertAccepts(reencrypt(3, new Reencrypt.Replacement(old, ciphertext(2))));
  }

  @Test
  void onlyUnusedKeyIsRetired() {
    log.keysByEntry.put(1L, List.of(key(WrappedKey.Type.TENANT, 1), key(WrappedKey.Type.CIPHER, 1)));
    log.keysByEntry.put(2L, List.of(key(WrappedKey.Type.TENANT, 2)));
    givenReencryptedUpTo(ROTATED_AT - 1);
    log.assertRefuses(new TenantKeyRetired(0, 1, 1), new Refusal.NotReady());
    givenReencryptedUpTo(ROTATED_AT);
    log.assertRefuses(new TenantKeyRetired(0, 2, 2), new Refusal.Malformed());
    log.assertRefuses(new TenantKeyRetired(0, 1, 2), new Refusal.NothingNew());
    log.assertRefuses(new TenantKeyRetired(0, 1, 1), new Refusal.Malformed());
    log.proposedKeys = List.of(key(WrappedKey.Type.CIPHER, 1));
    log.assertAccepts(new TenantKeyRetired(0, 1, 1));
  }

  /** The system tenant, after the rotation to its second key. */
  private void givenReencryptedUpTo(long sequence) {
    log.head = new Tenant(0, 1, 1, 2, 1, 1, 1, ROTATED_AT, sequence, Tenant.Lifecycle.INITIAL).encode();
  }

  private PayloadKey appendPayload(PayloadType type, int epoch) {
    log.append(new MetadataEvent.MetadataWritten(), 0, 0, new PayloadInfo(type, PAYLOAD_SIZE, new byte[32]));
    log.put(Family.PAYLOADS, RowKeys.payload(log.sequence(), type), ciphertext(epoch));
    return new PayloadKey(log.sequence(), type);
  }

  private static byte[] ciphertext(int epoch) {
    return ByteBuffer.allocate(1 + 4 + 12 + PAYLOAD_SIZE + 16).put((byte) Payload.AES_256_GCM).putInt(epoch).array();
  }

  private static Command reencrypt(long upTo, Reencrypt.Replacement... payloads) {
    return new Reencrypt(0, 2, upTo, List.of(payloads));
  }

  private static WrappedKey key(WrappedKey.Type type, int epoch) {
    return new WrappedKey(type, 0, epoch, 1, new byte[60]);
  }
}
