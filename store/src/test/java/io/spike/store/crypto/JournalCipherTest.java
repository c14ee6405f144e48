package io.spike.store.crypto;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import org.junit.jupiter.api.Test;

class JournalCipherTest {

  private static final byte[] RECORD = "a record".getBytes(UTF_8);
  private static final int ID_BYTES = 16;

  @Test
  void batchSharesItsKeyButNeverANonce() throws DecryptionException {
    try (SecretBytes nameKey = Crypto.randomKey()) {
      JournalCipher cipher = new JournalCipher(nameKey);
      List<byte[]> records = new ArrayList<>();
      for (int i = 1; i <= 30; i++) {
        records.add(cipher.encrypt(RECORD));
        assertThat(cipher.decrypt(records.get(i / 2))).isEqualTo(RECORD);
        if (i % 10 == 0) {
          cipher.endBatch();
        }
      }
      assertThat(records.stream().map(each -> HexFormat.of().formatHex(each, 0, ID_BYTES)).distinct()).hasSize(3);
      assertThat(records).map(each -> HexFormat.of().formatHex(each, 0, ID_BYTES + Crypto.NONCE_BYTES))
          .doesNotHaveDuplicates();
    }
  }

  /** Earlier versions derive a key per record, and may leave records behind or find them after a rollback. */
  @Test
  void formatIsThatOfEarlierVersions() throws DecryptionException {
    try (SecretBytes nameKey = Crypto.randomKey()) {
      JournalCipher cipher = new JournalCipher(nameKey);
      byte[] id = Crypto.random(ID_BYTES);
      byte[] old = new Crypto.Gcm(Crypto.hmac(nameKey, Labels.JOURNAL.bytes(), id)).encrypt(id, RECORD);
      assertThat(cipher.decrypt(ByteBuffer.allocate(ID_BYTES + old.length).put(id).put(old).array())).isEqualTo(RECORD);

      byte[] current = cipher.encrypt(RECORD);
      ByteBuffer.wrap(current).get(id);
      assertThat(new Crypto.Gcm(Crypto.hmac(nameKey, Labels.JOURNAL.bytes(), id)).decrypt(id, current, ID_BYTES))
          .isEqualTo(RECORD);
    }
  }

  @Test
  void closingTheTenantKeysEndsItsUse() {
    try (SecretBytes tenantKey = Crypto.randomKey()) {
      TenantKeys keys = new TenantKeys(1, new byte[16], 1, tenantKey, Crypto.randomKey());
      byte[] encrypted = keys.journalCipher().encrypt(RECORD);
      keys.close();
      assertThatThrownBy(() -> keys.journalCipher().encrypt(RECORD)).isInstanceOf(IllegalStateException.class);
      assertThatThrownBy(() -> keys.journalCipher().decrypt(encrypted)).isInstanceOf(IllegalStateException.class);
    }
  }
}
