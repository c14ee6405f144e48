package io.spike.store.metadata;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.spike.store.crypto.Crypto;
import io.spike.store.issuer.IssuerDifference;
import java.io.InputStream;
import java.nio.ByteBuffer;
import java.time.Instant;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class RecordKindTest {

  @Test
  void listHasEveryKind() {
    assertThat(RecordKind.ALL.stream().<Class<?>>map(Object::getClass))
        .containsExactlyInAnyOrder(RecordKind.class.getPermittedSubclasses());
  }

  @Test
  void noNameBelongsToTwoKinds() {
    for (RecordKind<?> kind : RecordKind.ALL) {
      assertThat(RecordKind.ALL).filteredOn(other -> other.keyOf(kind.name()).isPresent()).containsExactly(kind);
      assertThat(RecordKind.of(RecordKind.SECRET_METADATA.name(kind.name()))).contains(RecordKind.SECRET_METADATA);
    }
  }

  @Test
  void namesAndLevelSixFormatsMatchGoldenFile() throws Exception {
    var command = io.spike.store.proto.Command.newBuilder();
    new MetadataCommand.WriteMetadata(1, new EntryLifetime(2, 3)).writeTo(command);
    String text = "a".repeat(16);
    Stream<byte[]> formats = Stream.of(command.build().toByteArray(),
        new TokenCutoff(9).encode(), new IdBlockChange("a", true, 9).encode(),
        ImportReceiptCodec.encode(Map.of("a", Set.of(7L))),
        RoleStatus.encode(
            List.of(new RoleStatus("a", true, Instant.ofEpochSecond(3), Instant.ofEpochSecond(2), new TokenCutoff(9)))),
        new SecretIdCreation(Instant.ofEpochMilli(5)).encode(),
        new PruningProgress(7, Map.of(), true).encode(),
        IssuerDifference.encodeSmallest((text + "b}").getBytes(UTF_8), 1, (text + "c}").getBytes(UTF_8)));
    try (InputStream in = Objects.requireNonNull(getClass().getResourceAsStream("record-kinds.txt"))) {
      assertThat(Stream.concat(RecordKind.ALL.stream().map(kind -> kind.name() + " " + kind.auditName()),
          formats.map(HexFormat.of()::formatHex)))
          .containsAll(new String(in.readAllBytes(), UTF_8).lines().toList());
    }
  }

  @Test
  void goldenImportReceiptsDecode() throws Exception {
    try (InputStream in = Objects.requireNonNull(getClass().getResourceAsStream("import-receipts.hex"))) {
      Map<String, Set<Long>> receipts = ImportReceiptCodec
          .decode(HexFormat.of().parseHex(new String(in.readAllBytes(), UTF_8).strip()));
      assertThat(receipts).containsOnlyKeys("vault old/", "vault secret/", "vault sops/");
      assertThat(receipts.get("vault old/")).hasSize(4)
          .contains(ByteBuffer.wrap(Crypto.sha256("secret old/db\n1".getBytes(UTF_8))).getLong());
    }
  }
}
