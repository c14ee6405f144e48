package io.spike.store;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.junit.jupiter.api.Assertions.assertDoesNotThrow;

import io.spike.store.audit.AccessFrame;
import io.spike.store.audit.AccessRecord;
import io.spike.store.audit.AccessRecordProgress;
import io.spike.store.crypto.DecryptionException;
import io.spike.store.crypto.Payload;
import io.spike.store.crypto.SealedException;
import io.spike.store.entry.PayloadType;
import io.spike.store.history.LoggedEntry;
import io.spike.store.log.EventLogReplay;
import io.spike.store.log.LogState;
import io.spike.store.proposal.Refusal;
import io.spike.store.tenant.TenantMutation;
import io.spike.store.testing.StoreFixture;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Access records, from encryption until they are read from the log. */
class AccessAuditRecordsTest {

  private static final String NODE = "nexus-2";
  private static final long START = 77;

  @TempDir
  Path directory;
  private StoreFixture f;
  private int pepsi;

  @BeforeEach
  void open() {
    f = StoreFixture.initialized(directory.resolve("live"));
    pepsi = f.createTenant("pepsi");
  }

  @AfterEach
  void close() {
    f.close();
  }

  private static AccessRecord record(String request) {
    return new AccessRecord("spiffe://spike.ist/workload/a", "cipher encrypt", "spike/system/cipher/exec", "policy p",
        "10.0.0.1", request, 5, "");
  }

  private byte[] frame(int tenant, long first, String... requests) {
    return f.store.accessRecords().buildProposal(tenant, StoreFixture.ALICE, NODE, START, first,
        List.of(requests).stream().map(request -> record(request).encode()).toList());
  }

  private List<String> requests(long sequence) {
    return recordsIn(sequence).stream().map(AccessRecord::request)
        .toList();
  }

  @Test
  void recordsAreSequencedPerNodeAndTenant() {
    long first = f.accept(frame(pepsi, 1, "a", "b")).sequence();
    f.refuse(frame(pepsi, 2, "b", "c"), new Refusal.NothingNew());
    long second = f.accept(frame(pepsi, 3, "c")).sequence();
    long other = f.accept(frame(0, 1, "x")).sequence();
    assertThat(recordsIn(first)).containsExactly(record("a"),
        record("b"));
    assertThat(requests(second)).containsExactly("c");
    assertThat(requests(other)).containsExactly("x");
    assertThat(f.store.log().requireEntry(second).header().previousSequence()).isEqualTo(first);
    assertThat(f.store.log().requireEntry(first).header().tenant()).isEqualTo(pepsi);
    assertThat(f.store.log().accessRecordProgress(pepsi, NODE)).isEqualTo(new AccessRecordProgress(second, START, 3));
    assertThat(f.store.log().accessRecordProgress(pepsi, "nexus-1")).isEqualTo(AccessRecordProgress.EMPTY);
    assertThat(requests(1)).as("an entry of another kind").isEmpty();
  }

  /** Spooled records stay readable across rotations, and no new record is encrypted under a key that may be retired. */
  @Test
  void bufferedAndLoggedRecordsStayReadableAfterTenantKeyRotation() throws Exception {
    byte[] pending = f.store.accessRecords().encrypt("pepsi", record("waited")).encrypted();
    long recorded = f.accept(frame(pepsi, 1, "a")).sequence();
    byte[] old = frame(pepsi, 2, "b");
    f.accept(f.encrypt(0, new TenantMutation.RotateTenantKey(pepsi, "pepsi", 2)));
    f.refuse(old, new Refusal.StaleEpoch());
    f.accept(frame(pepsi, 2, "b"));
    for (Optional<byte[]> next; (next = f.store.tenantRotation().proposeReencrypt(pepsi, StoreFixture.ALICE, 1000))
        .isPresent();) {
      f.accept(next.get());
    }
    f.accept(f.store.tenantRotation().proposeRetirement(pepsi, StoreFixture.ALICE).orElseThrow());
    f.store.sealManager().seal();
    f.unseal(f.store);
    assertThat(Payload.epoch(f.store.log().payload(recorded, PayloadType.VALUE).orElseThrow())).isEqualTo(2);
    assertThat(requests(recorded)).containsExactly("a");
    assertThat(f.store.accessRecords().decrypt(pepsi, pending)).isEqualTo(record("waited").encode());
  }

  @Test
  void bufferedRecordFailsToDecryptIfTamperedOrForOtherTenant() {
    AccessRecordCrypto.EncryptedRecord encrypted = f.store.accessRecords().encrypt("pepsi", record("r"));
    byte[] pending = encrypted.encrypted();
    assertThat(encrypted.tenant()).isEqualTo(pepsi);
    assertThat(new String(pending, ISO_8859_1)).doesNotContain("spiffe", "cipher");
    assertThatThrownBy(() -> f.store.accessRecords().decrypt(0, pending)).isInstanceOf(DecryptionException.class);
    for (int i = 0; i < pending.length; i++) {
      byte[] changed = pending.clone();
      changed[i] ^= 1;
      assertThatThrownBy(() -> f.store.accessRecords().decrypt(pepsi, changed)).isInstanceOf(DecryptionException.class);
    }
    assertThatThrownBy(() -> f.store.accessRecords().decrypt(pepsi, new byte[9]))
        .isInstanceOf(DecryptionException.class);
  }

  @Test
  void recordWrittenWhileSealedIsReadableAfterUnseal() throws Exception {
    f.store.sealManager().seal();
    AccessRecordCrypto.EncryptedRecord pending = f.store.accessRecords().encrypt("", record("sealed"));
    assertThat(pending.tenant()).isZero();
    assertThatThrownBy(() -> f.store.accessRecords().encrypt("pepsi", record("sealed")))
        .as("the tenant could not see the record")
        .isInstanceOf(SealedException.class);
    assertThat(new String(pending.encrypted(), ISO_8859_1)).doesNotContain("spiffe", "cipher");
    assertThatThrownBy(() -> f.store.accessRecords().decrypt(0, pending.encrypted()))
        .isInstanceOf(SealedException.class);
    f.unseal(f.store);
    assertThat(f.store.accessRecords().decrypt(0, pending.encrypted())).isEqualTo(record("sealed").encode());
    byte[] changed = pending.encrypted();
    changed[changed.length - 1] ^= 1;
    assertThatThrownBy(() -> f.store.accessRecords().decrypt(0, changed)).isInstanceOf(DecryptionException.class);
  }

  @Test
  void recordsAreAcceptedWhileSealedAndReplayConsistently() throws IOException {
    byte[] inFlight = frame(pepsi, 1, "a", "b", "c");
    f.accept(f.store.controlProposals().seal(StoreFixture.ALICE));
    f.accept(inFlight);
    f.refuse(inFlight, new Refusal.NothingNew());
    assertThatThrownBy(() -> frame(pepsi, 4, "d")).isInstanceOf(SealedException.class);
    LogState state = f.store.state();
    assertThat(EventLogReplay.replay(f.store.log(), state.sequence(), directory.resolve("scratch")).digest())
        .isEqualTo(state.digest());
    try (EventStore again = EventStore.open(directory.resolve("again"))) {
      for (StoreFixture.Applied applied : f.raftLog) {
        again.replica().apply(applied.at(), applied.batch());
      }
      assertThat(again.state().digest()).isEqualTo(state.digest());
      assertThat(again.log().accessRecordProgress(pepsi, NODE))
          .isEqualTo(f.store.log().accessRecordProgress(pepsi, NODE));
    }
  }

  private List<AccessRecord> recordsIn(long sequence) {
    LoggedEntry entry = f.store.auditLog().newReader().entry(sequence).orElseThrow();
    return entry.frame(entry.header().tenant()).map(AccessFrame::records).orElse(List.of()).stream()
        .map(record -> assertDoesNotThrow(() -> AccessRecord.decode(record))).toList();
  }
}
