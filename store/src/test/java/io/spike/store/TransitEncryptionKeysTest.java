package io.spike.store;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.spike.store.crypto.Crypto;
import io.spike.store.crypto.DecryptionException;
import io.spike.store.crypto.RootKey;
import io.spike.store.crypto.SealedException;
import io.spike.store.crypto.SecretBytes;
import io.spike.store.crypto.WrappedKey;
import io.spike.store.proposal.Mutation;
import io.spike.store.proposal.Refusal;
import io.spike.store.tenant.Tenant;
import io.spike.store.tenant.TenantMutation;
import io.spike.store.testing.StoreFixture;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Per-tenant cipher keys, while running and after a seal and unseal. */
class TransitEncryptionKeysTest {

  private static final byte[] TEXT = "spike".getBytes(UTF_8);

  @TempDir
  Path directory;

  @Test
  void ciphertextDecryptsOnlyForItsTenantAndAfterUnseal() {
    try (StoreFixture f = StoreFixture.initialized(directory.resolve("a"))) {
      int pepsi = f.createTenant("pepsi");
      int coke = f.createTenant("coke");
      byte[] encrypted = CipherKeyAccess.of(f.store).keys(pepsi).encrypt(TEXT);
      assertThat(encrypted).hasSize(12 + TEXT.length + 16);
      assertThat(CipherKeyAccess.of(f.store).keys(pepsi).encrypt(TEXT)).as("each encryption has its own nonce")
          .isNotEqualTo(encrypted);
      f.store.sealManager().seal();
      assertThatThrownBy(() -> CipherKeyAccess.of(f.store).keys(pepsi)).isInstanceOf(SealedException.class);
      f.unseal(f.store);
      assertThat(CipherKeyAccess.of(f.store).keys(pepsi).decrypt(encrypted, 0)).hasValue(TEXT);
      assertThat(CipherKeyAccess.of(f.store).keys(coke).decrypt(encrypted, 0)).isEmpty();
      assertThat(CipherKeyAccess.of(f.store).keys(0).decrypt(encrypted, 0)).isEmpty();
    }
  }

  /** The cipher must not decrypt ciphertexts under the root key, such as the bootstrap probe. */
  @Test
  void dataEncryptedWithRootKeyCannotBeDecrypted() {
    try (StoreFixture f = StoreFixture.initialized(directory.resolve("a"))) {
      byte[] underRoot = Crypto.encrypt(RootKeyAccess.of(f.store).current(), new byte[0], TEXT);
      assertThat(CipherKeyAccess.of(f.store).keys(0).decrypt(underRoot, 0)).isEmpty();
    }
  }

  @Test
  void importedKeyOnlyDecryptsForItsTenant() {
    byte[] imported = Crypto.random(32);
    byte[] older = Crypto.random(32);
    try (StoreFixture f = StoreFixture.initialized(directory.resolve("a"));
        var key = SecretBytes.copyOf(imported);
        var olderKey = SecretBytes.copyOf(older)) {
      int pepsi = f.createTenant("pepsi");
      byte[] blob = Crypto.encrypt(key, new byte[0], TEXT);
      byte[] olderBlob = Crypto.encrypt(olderKey, new byte[0], TEXT);
      assertThat(CipherKeyAccess.of(f.store).keys(pepsi).decrypt(blob, 0)).isEmpty();
      f.accept(f.encrypt(0, new TenantMutation.ImportCipherKey(pepsi, "pepsi", older)));
      f.accept(f.encrypt(0, new TenantMutation.ImportCipherKey(pepsi, "pepsi", imported)));
      for (int round = 0; round < 2; round++) {
        assertThat(CipherKeyAccess.of(f.store).keys(pepsi).decrypt(blob, 0)).hasValue(TEXT);
        assertThat(CipherKeyAccess.of(f.store).keys(pepsi).decrypt(olderBlob, 0)).hasValue(TEXT);
        assertThat(CipherKeyAccess.of(f.store).keys(pepsi).hasImported(imported)).isTrue();
        assertThat(CipherKeyAccess.of(f.store).keys(0).hasImported(imported)).isFalse();
        assertThat(CipherKeyAccess.of(f.store).keys(0).decrypt(blob, 0)).as("another tenant").isEmpty();
        byte[] ours = CipherKeyAccess.of(f.store).keys(pepsi).encrypt(TEXT);
        assertThatThrownBy(() -> Crypto.decrypt(key, new byte[0], ours, 0)).as("encrypted under the tenant's own key")
            .hasMessage("ciphertext cannot be decrypted with this key");
        f.store.sealManager().seal();
        f.unseal(f.store);
      }
    }
  }

  @Test
  void afterRotationNewKeyEncryptsAndOldCiphertextsStillDecrypt() {
    byte[] imported = Crypto.random(32);
    try (StoreFixture f = StoreFixture.initialized(directory.resolve("a"));
        var key = SecretBytes.copyOf(imported)) {
      int pepsi = f.createTenant("pepsi");
      f.accept(f.encrypt(0, new TenantMutation.ImportCipherKey(pepsi, "pepsi", imported)));
      List<byte[]> blobs = new ArrayList<>(List.of(Crypto.encrypt(key, new byte[0], TEXT)));
      for (int epoch = 1; epoch <= 4; epoch++) {
        blobs.add(CipherKeyAccess.of(f.store).keys(pepsi).encrypt(TEXT));
        assertThat(cipherEpochOf(f, pepsi, blobs.getLast())).isEqualTo(epoch);
        f.accept(f.encrypt(0, new TenantMutation.RotateCipherKey(pepsi, "pepsi", epoch + 1)));
      }
      for (int round = 0; round < 2; round++) {
        for (byte[] blob : blobs) {
          assertThat(CipherKeyAccess.of(f.store).keys(pepsi).decrypt(blob, 0)).hasValue(TEXT);
          assertThat(CipherKeyAccess.of(f.store).keys(0).decrypt(blob, 0)).as("another tenant").isEmpty();
        }
        assertThat(cipherEpochOf(f, pepsi, CipherKeyAccess.of(f.store).keys(pepsi).encrypt(TEXT))).isEqualTo(5);
        assertThat(cipherEpochOf(f, 0, CipherKeyAccess.of(f.store).keys(0).encrypt(TEXT)))
            .as("another tenant's epoch is unchanged").isEqualTo(1);
        f.store.sealManager().seal();
        f.unseal(f.store);
      }
    }
  }

  @Test
  void cipherKeysSurviveRootAndTenantKeyRotation() {
    try (StoreFixture f = StoreFixture.initialized(directory.resolve("a"))) {
      byte[] first = CipherKeyAccess.of(f.store).keys(0).encrypt(TEXT);
      f.accept(f.encrypt(0, new TenantMutation.RotateCipherKey(0, "", 2)));
      byte[] second = CipherKeyAccess.of(f.store).keys(0).encrypt(TEXT);
      f.accept(f.encrypt(0, new TenantMutation.RotateTenantKey(0, "", 2)));
      for (Optional<byte[]> next; (next = f.store.tenantRotation().proposeReencrypt(0, StoreFixture.ALICE, 500))
          .isPresent();) {
        f.accept(next.get());
      }
      f.accept(f.store.tenantRotation().proposeRetirement(0, StoreFixture.ALICE).orElseThrow());
      RootKeyRotationTest.rotateRoot(f, 1);
      f.store.sealManager().seal();
      RootKeyRotationTest.unsealWithNextKey(f.store);
      f.accept(f.encrypt(0, new TenantMutation.RotateCipherKey(0, "", 3)));
      byte[] third = CipherKeyAccess.of(f.store).keys(0).encrypt(TEXT);
      f.store.sealManager().seal();
      RootKeyRotationTest.unsealWithNextKey(f.store);
      assertThat(List.of(first, second, third)).allSatisfy(
          blob -> assertThat(CipherKeyAccess.of(f.store).keys(0).decrypt(blob, 0)).hasValue(TEXT));
    }
  }

  /** The epoch of the only key in the log that decrypts this blob. */
  private static int cipherEpochOf(StoreFixture f, int tenant, byte[] blob) {
    List<Integer> epochs = new ArrayList<>();
    try (RootKey root = new RootKey(SecretBytes.copyOf(f.rootKey()), f.store.state().requireCluster().clusterId(), 1)) {
      f.store.log().scanWrappedKeys((sequence, stored) -> {
        WrappedKeyRows.read(f.store.log(), sequence, stored).stream()
            .filter(
                key -> key.type() == WrappedKey.Type.CIPHER && key.tenant() == tenant && canDecrypt(root, key, blob))
            .forEach(key -> epochs.add(key.keyEpoch()));
        return true;
      });
    }
    assertThat(epochs).hasSize(1);
    return epochs.getFirst();
  }

  private static boolean canDecrypt(RootKey root, WrappedKey wrapped, byte[] blob) {
    try (SecretBytes key = root.unwrap(wrapped)) {
      return Crypto.decrypt(key, new byte[0], blob, 0).length == TEXT.length;
    } catch (DecryptionException _) {
      return false;
    }
  }

  @Test
  void rotationRequiresNextKeyVersionAndIsIdempotent() {
    try (StoreFixture f = StoreFixture.initialized(directory.resolve("a"))) {
      Mutation next = new TenantMutation.RotateCipherKey(0, "", 2);
      long first = f.accept(f.encrypt(0, "r", next)).sequence();
      assertThat(f.accept(f.encrypt(0, "r", new TenantMutation.RotateCipherKey(0, "", 3))).sequence()).isEqualTo(first);
      f.refuse(f.encrypt(0, next), new Refusal.NothingNew());
      f.refuse(f.encrypt(0, new TenantMutation.RotateCipherKey(0, "", 4)), new Refusal.NothingNew());
      f.refuse(f.encrypt(0, "r", new TenantMutation.RotateTenantKey(0, "", 2)), new Refusal.RequestReused());
    }
  }

  @Test
  void systemTenantCanImportKeys() {
    byte[] imported = Crypto.random(32);
    try (StoreFixture f = StoreFixture.initialized(directory.resolve("a"));
        var key = SecretBytes.copyOf(imported)) {
      long sequence = f.accept(f.encrypt(0, new TenantMutation.ImportCipherKey(0, "", imported))).sequence();
      assertThat(CipherKeyAccess.of(f.store).keys(0).decrypt(Crypto.encrypt(key, new byte[0], TEXT), 0)).hasValue(TEXT);
      assertThat(f.store.state().tenants()).extractingByKey(0).returns(sequence, Tenant::lastSequence);
      assertThat(f.store.history().descriptor(sequence)).hasValueSatisfying(
          descriptor -> assertThat(descriptor.actor()).isEqualTo(StoreFixture.ALICE.spiffeId()));
    }
  }

  @Test
  void retriedKeyImportCreatesOneLogEntry() {
    byte[] imported = Crypto.random(32);
    try (StoreFixture f = StoreFixture.initialized(directory.resolve("a"))) {
      long first = f.accept(f.encrypt(0, "r", new TenantMutation.ImportCipherKey(0, "", imported))).sequence();
      assertThat(f.accept(f.encrypt(0, "r", new TenantMutation.ImportCipherKey(0, "", imported))).sequence())
          .isEqualTo(first);
      assertThat(
          f.apply(f.encrypt(0, "r", new TenantMutation.ImportCipherKey(0, "", Crypto.random(32)))).getFirst()
              .toString())
          .contains("RequestReused");
    }
  }
}
