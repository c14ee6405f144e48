package io.spike.store.codec;

import static io.spike.store.codec.Examples.event;
import static io.spike.store.codec.Examples.filled;
import static java.nio.charset.StandardCharsets.US_ASCII;
import static org.assertj.core.api.Assertions.assertThat;

import io.spike.store.audit.AccessRecordProgress;
import io.spike.store.audit.DenialStateCodec;
import io.spike.store.audit.RetentionState;
import io.spike.store.audit.StorageSettings;
import io.spike.store.checkpoint.CheckpointState;
import io.spike.store.checkpoint.StateRootHead;
import io.spike.store.cluster.Cluster;
import io.spike.store.cluster.RootEpoch;
import io.spike.store.cluster.Rotation;
import io.spike.store.entry.BlindedName;
import io.spike.store.entry.Entry;
import io.spike.store.entry.EntryKind;
import io.spike.store.entry.Header;
import io.spike.store.entry.PayloadInfo;
import io.spike.store.entry.PayloadType;
import io.spike.store.entry.ScrubRange;
import io.spike.store.entry.Usage;
import io.spike.store.issuer.IssuerHead;
import io.spike.store.metadata.MetadataHead;
import io.spike.store.node.NodeErasure;
import io.spike.store.policy.Policy;
import io.spike.store.scope.ScopeHead;
import io.spike.store.secret.Secret;
import io.spike.store.tenant.Tenant;
import io.spike.store.tenant.TenantSetting;
import io.spike.store.tenant.TenantSettings;
import java.io.IOException;
import java.io.InputStream;
import java.net.URL;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/**
 * Checks every kind of entry and head against golden files that never change, so that existing logs stay readable and
 * are written identically. A new kind or format adds a file; the old ones stay.
 */
class GoldenFilesTest {

  @ParameterizedTest
  @EnumSource(EntryKind.class)
  void encodedLogEntriesMatchGoldenFiles(EntryKind kind) throws IOException {
    Entry entry = new Entry(header(kind), event(kind));
    byte[] golden = golden("entry-" + kind.code());
    assertThat(hex(EntryCodec.encode(entry))).as("entry-%s.hex", kind.code()).isEqualTo(hex(golden));
    Entry read = EntryCodec.decode(golden);
    assertThat(read.header()).isEqualTo(entry.header());
    assertThat(read.event()).usingRecursiveComparison().isEqualTo(entry.event());
    assertThat(read.event().kind()).isEqualTo(kind);
  }

  @Test
  void goldenFilesAndLogEntryTypesCorrespondOneToOne() throws Exception {
    URL first = Objects.requireNonNull(GoldenFilesTest.class.getResource("entry-1.hex"));
    try (Stream<Path> files = Files.list(Path.of(first.toURI()).resolveSibling(""))) {
      assertThat(files.map(file -> file.getFileName().toString()).filter(name -> name.startsWith("entry-")))
          .containsExactlyInAnyOrderElementsOf(
              Arrays.stream(EntryKind.values()).map(kind -> "entry-" + kind.code() + ".hex").toList());
    }
  }

  private static RootEpoch rootEpoch(int number, long since) {
    return new RootEpoch(number, 3, 2, filled(32, 2), List.of(filled(32, 3), filled(32, 4), filled(32, 5)), since);
  }

  private static Cluster cluster(RootEpoch root, @Nullable Rotation rotation, boolean sealed, int recoverable) {
    return new Cluster(filled(16, 1), root, rotation, true, 6, 7, 8, filled(32, 6), filled(32, 7), 9, 10, sealed,
        recoverable, List.of(), 0);
  }

  @Test
  void encodedStateRecordsMatchGoldenFiles() throws IOException {
    RootEpoch first = rootEpoch(4, 1);
    head("head-cluster", cluster(first, null, false, 0), Cluster::encode, Cluster::decode);
    head("head-cluster-2", cluster(first, null, true, 11), Cluster::encode, Cluster::decode);
    head("head-cluster-3", cluster(rootEpoch(5, 12), null, false, 5), Cluster::encode, Cluster::decode);
    head("head-cluster-3-rotating",
        cluster(rootEpoch(5, 12), new Rotation(first, true, 0x0d0e, false), false, 4), Cluster::encode,
        Cluster::decode);
    head("head-cluster-4", new Cluster(filled(16, 1), first, null, true, 6, 3, 8, filled(32, 6), filled(32, 7), 9, 10,
        false, 0, List.of(0x0f10L, 0x1112L), 0), Cluster::encode, Cluster::decode);
    head("head-cluster-5", new Cluster(filled(16, 1), first, null, true, 6, 1, 8, filled(32, 6), filled(32, 7), 9, 10,
        false, 0, List.of(), 0x1314), Cluster::encode, Cluster::decode);
    head("head-tenant", new Tenant(1, 2, 3, 4, 5, 6, 7, 0, 0, Tenant.Lifecycle.INITIAL), Tenant::encode,
        Tenant::decode);
    head("head-tenant-2", new Tenant(1, 2, 3, 4, 5, 6, 7, 8, 9, Tenant.Lifecycle.INITIAL), Tenant::encode,
        Tenant::decode);
    head("head-tenant-3", new Tenant(1, 2, 3, 4, 5, 6, 7, 8, 9, new Tenant.Lifecycle(new TenantSettings(Map.of(
        TenantSetting.SUSPENDED, 1L, TenantSetting.MAX_SECRETS, 0x0a0bL)), 12, 0, 0, 0, Tenant.HeldKeyShares.NONE)),
        Tenant::encode,
        Tenant::decode);
    head("head-tenant-3-erased", new Tenant(1, 2, 3, 4, 5, 6, 7, 0, 0,
        new Tenant.Lifecycle(TenantSettings.NONE, 0, 13, 14, 15, Tenant.HeldKeyShares.NONE)), Tenant::encode,
        Tenant::decode);
    head("head-tenant-4", new Tenant(1, 2, 3, 4, 5, 6, 7, 0, 0, new Tenant.Lifecycle(TenantSettings.NONE, 0, 0, 0, 0,
        new Tenant.HeldKeyShares(16, 5, 3))), Tenant::encode, Tenant::decode);
    head("head-use", new Usage(1, 2, 3, 4), Usage::encode, Usage::decode);
    head("head-secret", new Secret(1, 2, 3, 4, 5, 6, 7, 8, 9,
        List.of(new Secret.Version(3, 10, 11, 0, 0), new Secret.Version(4, 12, 13, 14, 15))), Secret::encode,
        Secret::decode);
    assertThat(Secret.firstSequence(golden("head-secret"))).isEqualTo(8);
    head("head-policy", new Policy(1, 2, 3, 4, 5, 6, 7), Policy::encode, Policy::decode);
    head("head-audit", 0x1718L, DenialStateCodec::encode, DenialStateCodec::decode);
    head("head-audit-2", new AccessRecordProgress(1, 2, 3), AccessRecordProgress::encode, AccessRecordProgress::decode);
    head("head-audit-3", new RetentionState(1, 2, 3, 4, 5), RetentionState::encode, RetentionState::decode);
    head("head-audit-4", new RetentionState(1, 2, 3, 4, 5, true, 6), RetentionState::encode, RetentionState::decode);
    head("head-storage", new StorageSettings(true, 0x0102, true), StorageSettings::encode,
        stored -> StorageSettings.of((_, _) -> stored));
    head("head-log", new CheckpointState(1, 2, 3, "\u2014 note\n"), CheckpointState::encode, CheckpointState::decode);
    head("head-state-root", new StateRootHead(1, 2, 3, Optional.of(new ScrubRange(4, filled(2, 5), 6))),
        StateRootHead::encode, StateRootHead::decode);
    head("head-state-root-alone", new StateRootHead(1, 2, 0, Optional.empty()), StateRootHead::encode,
        StateRootHead::decode);
    head("head-note", 0x1718L, MetadataHead::encode, MetadataHead::decode);
    head("head-issuer", new IssuerHead(0x0708, true), IssuerHead::encode, IssuerHead::decode);
    head("head-scope", new ScopeHead(1, 2, 3, TenantSettings.of(TenantSetting.MAX_VERSIONS, 0x0405)), ScopeHead::encode,
        ScopeHead::decode);
    head("head-node", new NodeErasure("nexus-1", 1, 2), NodeErasure::encode, NodeErasure::decode);
  }

  private static <T> void head(String file, T head, Function<T, byte[]> encode, Function<byte[], T> decode)
      throws IOException {
    byte[] golden = golden(file);
    assertThat(hex(encode.apply(head))).as(file).isEqualTo(hex(golden));
    assertThat(decode.apply(golden)).as(file).usingRecursiveComparison().isEqualTo(head);
  }

  private static Header header(EntryKind kind) {
    return new Header(0x0101, 0x0202, 0x0303, 0x0404, kind, BlindedName.of(filled(16, 0xa1)),
        BlindedName.of(filled(16, 0xa2)),
        BlindedName.of(filled(16, 0xa3)), 0x0505, 0x0606, 0x0707, 0x0808, 0x0909, 0x0a0a, 0x0b0b, 0x0c0c, 0x0d0d,
        0x0e0e,
        0x0f0f, 0x1010, List.of(0x1111, 0x1212),
        List.of(new PayloadInfo(PayloadType.DESCRIPTOR, 0x140, filled(32, 0xc1)),
            new PayloadInfo(PayloadType.REQUEST, 0x80, filled(32, 0xc2))));
  }

  /** The file's bytes, or none if it is missing, so that the failing comparison prints the expected content. */
  static byte[] golden(String name) throws IOException {
    try (InputStream in = GoldenFilesTest.class.getResourceAsStream(name + ".hex")) {
      return in == null
          ? new byte[0]
          : HexFormat.of().parseHex(new String(in.readAllBytes(), US_ASCII).replaceAll("\\s", ""));
    }
  }

  static String hex(byte[] bytes) {
    return HexFormat.of().formatHex(bytes);
  }

}
