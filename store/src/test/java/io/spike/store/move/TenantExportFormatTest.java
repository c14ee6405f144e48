package io.spike.store.move;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.spike.store.crypto.Crypto;
import io.spike.store.crypto.DecryptionException;
import io.spike.store.log.LogPosition;
import io.spike.store.move.MovedSecret.State;
import io.spike.store.policy.PatternForm;
import io.spike.store.policy.Permission;
import io.spike.store.policy.PolicyText;
import io.spike.store.proto.TenantPart;
import io.spike.store.tenant.TenantDescription;
import io.spike.store.tenant.TenantSetting;
import io.spike.store.tenant.TenantSettings;
import io.spike.store.transit.TransitKey;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;

/** Later versions import old export files, so this encoding must never change. */
class TenantExportFormatTest {

  private static final String STORED = "0a036b65791204686561641801202b290800000000000000320461636d653a1000000000000000000000000000000000"
      + "4003480152170a0a656e746572707269736512090a047465616d12016162500a0864622f637265647311050000000000"
      + "0000180a2a280802110600000000000000180122097b2261223a2262227d2829320c7370696666653a2f2f612f622a0f"
      + "08031107000000000000001802282a6a140a0170120f0a035e612412035e62241a01012001720408101009"
      + "7a0e0a067465616d2d6112040812100a";

  private static TenantChunk part(long versionNumber, int maxVersions) {
    MovedSecret secret = new MovedSecret("db/creds", 5, maxVersions, new byte[0],
        List.of(
            new MovedSecret.Version(versionNumber, 6, State.HIDDEN, Optional.of("{\"a\":\"b\"}".getBytes(UTF_8)), 41,
                "spiffe://a/b"),
            new MovedSecret.Version(versionNumber + 1, 7, State.GONE, Optional.empty(), 42, "")),
        MovedSecret.Extent.NONE);
    return new TenantChunk(
        new ExportSource("key", "head", new LogPosition(1, 43), 8, "acme", new byte[ExportSource.FILE_ID_BYTES]), 3,
        true,
        new TenantDescription("enterprise", Map.of("team", "a")), new byte[0], List.of(secret),
        List.of(new MovedPolicy("p", new PolicyText("^a$", "^b$", List.of(Permission.READ), PatternForm.FULL))),
        TenantSettings.of(TenantSetting.MAX_SECRETS, 9),
        new TreeMap<>(Map.of("team-a", TenantSettings.of(TenantSetting.MAX_BYTES, 10))), new byte[0]);
  }

  @Test
  void encodingMatchesGoldenBytes() throws DecryptionException {
    byte[] encoded = part(2, 10).encode();
    assertThat(HexFormat.of().formatHex(encoded)).isEqualTo(STORED);
    assertThat(TenantChunk.decode(encoded).encode()).isEqualTo(encoded);
  }

  @Test
  void inventoryMatchesGoldenBytes() throws DecryptionException {
    String stored = STORED + "aa011a" + "0a061201611a0162" + "0a020803" + "12080a016e1203796573" + "18012001";
    TenantChunk chunk = TenantChunk.decode(HexFormat.of().parseHex(stored));
    assertThat(chunk.inventory()).contains(new Inventory(
        Map.of(Inventory.Section.SECRETS, new Inventory.Range("a", Optional.of("b")), Inventory.Section.MANUAL_ITEMS,
            new Inventory.Range("", Optional.empty())),
        new TreeMap<>(Map.of("n", "yes")), true, true));
    assertThat(HexFormat.of().formatHex(chunk.encode())).isEqualTo(stored);
    assertThat(TenantChunk
        .decode(HexFormat.of().parseHex(STORED + "6214" + "0a0161" + "110500000000000000" + "180a" + "300138034002"))
        .secrets().getLast().extent())
        .isEqualTo(new MovedSecret.Extent(1, 3, 2));
  }

  @Test
  void transitKeysAreNeverDroppedSilently() throws Exception {
    TenantChunk base = part(2, 10);
    try (TransitKey key = TransitKey.generate(9, 0, false)) {
      byte[] encoded = new TenantChunk(base.source(), 3, true, base.description(), new byte[0], base.secrets(),
          List.of(), base.settings(), base.scopes(), new byte[0], MovedControls.NONE,
          List.of(new MovedTransitKey("k", key)), Optional.empty(), List.of()).encode();
      assertThat(TenantChunk.decode(encoded).transitKeys()).singleElement()
          .matches(moved -> moved.key().hasSameContentAs(key));
      byte[] asOlderVersionsReadIt = TenantPart.parseFrom(encoded).toBuilder().clearTransitKeys().build().toByteArray();
      assertThatThrownBy(() -> TenantChunk.decode(asOlderVersionsReadIt)).isInstanceOf(DecryptionException.class);
    }
  }

  @Test
  void cipherKeysAreNeverDroppedSilently() throws Exception {
    TenantChunk base = part(2, 10);
    byte[] key = Crypto.random(Crypto.KEY_BYTES);
    byte[] encoded = new TenantChunk(base.source(), 0, true, base.description(), new byte[0], base.secrets(), List.of(),
        base.settings(), base.scopes(), new byte[0], MovedControls.NONE, List.of(), Optional.empty(), List.of(key))
        .encode();
    assertThat(TenantChunk.decode(encoded).cipherKeys()).containsExactly(key);
    assertThat(TenantChunk.decode(encoded).secrets()).hasSameSizeAs(base.secrets());
    byte[] asOlderVersionsReadIt = TenantPart.parseFrom(encoded).toBuilder().clearCipherKeys().build().toByteArray();
    assertThatThrownBy(() -> TenantChunk.decode(asOlderVersionsReadIt)).isInstanceOf(DecryptionException.class);
  }

  @Test
  void outOfRangeOrDuplicateFieldsAreRejected() {
    for (TenantChunk wrong : List.of(part(0, 10), part(1L << 53, 10), part(2, 0), part(2, 10_001))) {
      assertThatThrownBy(() -> TenantChunk.decode(wrong.encode())).isInstanceOf(DecryptionException.class)
          .hasMessageEndingWith("it contains a number that is out of range");
    }
    assertThatThrownBy(() -> TenantChunk.decode(new byte[]{1, 2, 3})).isInstanceOf(DecryptionException.class);
    byte[] twice = HexFormat.of().parseHex(STORED + "7a0e0a067465616d2d6112040812100b");
    assertThatThrownBy(() -> TenantChunk.decode(twice)).isInstanceOf(DecryptionException.class)
        .hasMessageEndingWith("it contains duplicate limits for a scope");
  }

  @Test
  void truncatedOrAlteredImportKeyIsRejected() {
    String key = new ImportKey(new byte[32]).toString();
    assertThat(ImportKey.parse(key)).hasToString(key);
    for (String wrong : List.of("", key.substring(1), key.replace("AAA=", "AAE="), key + "\n")) {
      assertThatThrownBy(() -> ImportKey.parse(wrong)).isInstanceOf(IllegalArgumentException.class);
    }
  }
}
