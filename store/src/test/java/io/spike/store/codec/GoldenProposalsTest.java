package io.spike.store.codec;

import static io.spike.store.codec.Examples.command;
import static io.spike.store.codec.Examples.filled;
import static io.spike.store.codec.GoldenFilesTest.golden;
import static io.spike.store.codec.GoldenFilesTest.hex;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.ByteString;
import io.spike.store.audit.AccessFrame;
import io.spike.store.audit.AccessRecord;
import io.spike.store.audit.AuditEvent;
import io.spike.store.checkpoint.LogCommand;
import io.spike.store.cluster.ClusterEvent;
import io.spike.store.crypto.DecryptionException;
import io.spike.store.crypto.Payload;
import io.spike.store.crypto.RootKey;
import io.spike.store.crypto.SecretBytes;
import io.spike.store.crypto.TenantKeys;
import io.spike.store.entry.BlindedName;
import io.spike.store.entry.EntryKind;
import io.spike.store.entry.PayloadInfo;
import io.spike.store.entry.PayloadType;
import io.spike.store.issuer.IssuerCommand;
import io.spike.store.log.BatchFrame;
import io.spike.store.log.LogChunk;
import io.spike.store.metadata.MetadataCommand;
import io.spike.store.metadata.MetadataFields;
import io.spike.store.metadata.TokenExpiry;
import io.spike.store.node.NodeEvent;
import io.spike.store.policy.PatternForm;
import io.spike.store.policy.Permission;
import io.spike.store.policy.PolicyCommand;
import io.spike.store.policy.PolicyText;
import io.spike.store.proposal.Caller;
import io.spike.store.proposal.Command;
import io.spike.store.proposal.EncryptionContext;
import io.spike.store.proposal.Mutation;
import io.spike.store.proposal.Proposal;
import io.spike.store.proposal.Proposal.EncryptedCommand;
import io.spike.store.proposal.Proposal.EncryptedPayload;
import io.spike.store.proposal.ProposalEncrypter;
import io.spike.store.proto.Batch;
import io.spike.store.proto.CompactLog;
import io.spike.store.proto.Descriptor;
import io.spike.store.proto.SectionList;
import io.spike.store.rocks.Change;
import io.spike.store.rocks.Family;
import io.spike.store.scope.ScopeEvent;
import io.spike.store.secret.SecretCommand;
import io.spike.store.segment.CompactCommand;
import io.spike.store.segment.RecordBatch;
import io.spike.store.segment.StorageConfigured;
import io.spike.store.tenant.TenantCommand;
import java.io.IOException;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.OptionalLong;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/**
 * Checks the Raft log formats that mixed-version clusters share, and the plaintext of payloads, against golden files
 * that never change. A round trip would not detect a renumbered field.
 */
class GoldenProposalsTest {

  private static final List<Class<? extends Command>> COMMAND_TYPES = List.of(ClusterEvent.class, TenantCommand.class,
      SecretCommand.class, PolicyCommand.class, AuditEvent.class, LogCommand.class, NodeEvent.class,
      MetadataCommand.class, IssuerCommand.class,
      ScopeEvent.class, RecordBatch.class, StorageConfigured.class, CompactCommand.class);

  @ParameterizedTest
  @EnumSource(EntryKind.class)
  void proposalsMatchGoldenFiles(EntryKind kind) throws IOException {
    Proposal proposal = proposal(command(kind));
    byte[] golden = golden("proposal-" + kind.code());
    assertThat(hex(proposal.encode())).as("proposal-%s.hex", kind.code()).isEqualTo(hex(golden));
    assertThat(ProposalReader.decode(ByteString.copyFrom(golden)).orElseThrow()).usingRecursiveComparison()
        .withEqualsForType(Object::equals, SectionList.class).withEqualsForType(Object::equals, CompactLog.class)
        .isEqualTo(proposal);
  }

  @Test
  void everyCommandHasGoldenFile() {
    Stream<Class<?>> covered = Arrays.stream(EntryKind.values()).map(kind -> command(kind).getClass());
    assertThat(
        Stream.concat(covered, Stream.of(SecretCommand.IfCurrent.class, SecretCommand.IfNewest.class,
            SecretCommand.WriteWithMaxVersions.class)).distinct())
        .containsExactlyInAnyOrderElementsOf(COMMAND_TYPES.stream().flatMap(GoldenProposalsTest::records).toList());
  }

  @Test
  void initializationAtLaterLevelMatchesGoldenFile() throws IOException {
    var first = (ClusterEvent.Initialized) command(EntryKind.INITIALIZED);
    Proposal proposal = proposal(new ClusterEvent.Initialized(first.clusterId(), first.shares(), first.threshold(),
        first.keyCheck(), first.shardCommitments(), first.logPublicKey(), first.sealPublicKey(), 8));
    assertThat(hex(proposal.encode())).isEqualTo(hex(golden("proposal-initialize-at-level")));
    assertThat(ProposalReader.decode(ByteString.copyFrom(proposal.encode())).orElseThrow()).usingRecursiveComparison()
        .isEqualTo(proposal);
  }

  @Test
  void commandWithExpectedCurrentVersionMatchesGoldenFile() throws IOException {
    Proposal proposal = proposal(new SecretCommand.IfCurrent(9, new SecretCommand.DeleteVersions(List.of(3L))));
    byte[] golden = golden("proposal-expecting");
    assertThat(hex(proposal.encode())).isEqualTo(hex(golden));
    assertThat(ProposalReader.decode(ByteString.copyFrom(golden)).orElseThrow()).usingRecursiveComparison()
        .isEqualTo(proposal);
  }

  @Test
  void commandWithExpectedHighestVersionMatchesGoldenFile() throws IOException {
    Proposal proposal = proposal(
        new SecretCommand.IfNewest(9, new SecretCommand.WriteSecret(OptionalLong.empty(), 10)));
    byte[] golden = golden("proposal-expecting-highest");
    assertThat(hex(proposal.encode())).isEqualTo(hex(golden));
    assertThat(ProposalReader.decode(ByteString.copyFrom(golden)).orElseThrow()).usingRecursiveComparison()
        .isEqualTo(proposal);
  }

  @Test
  void writeThatSetsMaxVersionsMatchesGoldenFile() throws IOException {
    Proposal proposal = proposal(new SecretCommand.WriteWithMaxVersions(5));
    byte[] golden = golden("proposal-keeping");
    assertThat(hex(proposal.encode())).isEqualTo(hex(golden));
    assertThat(ProposalReader.decode(ByteString.copyFrom(golden)).orElseThrow()).usingRecursiveComparison()
        .isEqualTo(proposal);
  }

  @Test
  void proposalForRotationMatchesGoldenFile() throws IOException {
    byte[] golden = golden("proposal-for-rotation");
    Proposal proposal = ProposalReader.decode(ByteString.copyFrom(golden)).orElseThrow();

    assertThat(proposal.forRotation()).isTrue();
    assertThat(hex(proposal.encode())).isEqualTo(hex(golden));
  }

  @Test
  void backupChunksMatchGoldenFiles() throws IOException {
    for (LogChunk part : List.of(
        new LogChunk(filled(32, 1), 2, List.of(Change.put(Family.HEADS, filled(3, 4), filled(2, 5))), new byte[0]),
        new LogChunk(filled(32, 1), 3, List.of(), filled(3, 6)))) {
      byte[] golden = golden("proposal-part-" + part.number());
      assertThat(hex(part.encode())).isEqualTo(hex(golden));
      assertThat(LogChunk.decode(golden).orElseThrow()).usingRecursiveComparison().isEqualTo(part);
    }
  }

  @Test
  void metadataMatchesGoldenFiles() throws Exception {
    MetadataFields metadata = MetadataFields.removed(7).withMaxVersions(5).withCasRequired(true)
        .withLifetime(0x0102, 0x0304).withLifetime(0x0506, -1).withCustomMetadata(Map.of("owner", "a team"))
        .withExpiries(Map.of(8L, 0x0708L)).withUpdateTime(9).withUpdateTime(10);
    assertThat(hex(metadata.encode())).isEqualTo(hex(golden("plaintext-terms")));
    assertThat(MetadataFields.decode(golden("plaintext-terms"))).isEqualTo(metadata);
    assertThat(hex(new TokenExpiry(0x0102).encode())).isEqualTo(hex(golden("plaintext-token")));
    assertThat(TokenExpiry.decode(golden("plaintext-token"))).isEqualTo(new TokenExpiry(0x0102));
  }

  private static Stream<Class<?>> records(Class<?> type) {
    return type.isRecord()
        ? Stream.of(type)
        : Arrays.stream(type.getPermittedSubclasses()).flatMap(GoldenProposalsTest::records);
  }

  @Test
  void batchesMatchGoldenFiles() throws IOException {
    byte[] golden = golden("batch");
    assertThat(hex(BatchFrame.encode(0x0102, List.of(filled(3, 4), filled(2, 5))))).isEqualTo(hex(golden));
    assertThat(Batch.parseFrom(golden).getProposalsList())
        .containsExactly(ByteString.copyFrom(filled(3, 4)), ByteString.copyFrom(filled(2, 5)));
    assertThat(hex(BatchFrame.encodePadding(0x0102, 3))).isEqualTo(hex(golden("batch-filler")));
  }

  @Test
  void payloadPlaintextsMatchGoldenFiles() throws Exception {
    Descriptor descriptor = Descriptor.newBuilder().setActor("spiffe://a").setPath("p").setPolicy("rule")
        .setReason("why").setClientAddress("10.0.0.1").setOperation("read").build();
    assertThat(hex(descriptor.toByteArray())).isEqualTo(hex(golden("plaintext-descriptor")));
    assertThat(
        hex(value(
            Mutation.of("p", new SecretCommand.WriteSecret(OptionalLong.empty(), 10), "{\"a\":1}".getBytes(UTF_8)))))
        .isEqualTo(hex(golden("plaintext-value")));
    PolicyText text = new PolicyText("^spiffe://a$", "^p$", List.of(Permission.READ, Permission.SUPER),
        PatternForm.INNER);
    assertThat(hex(value(Mutation.of("rule", new PolicyCommand.WritePolicy(OptionalLong.empty()), text.encode()))))
        .isEqualTo(hex(golden("plaintext-policy")));
    AccessRecord record = new AccessRecord("spiffe://a", "cipher encrypt", "p", "rule", "10.0.0.1", "id", 0x0708,
        "api_internal_error");
    assertThat(hex(record.encode())).isEqualTo(hex(golden("plaintext-access")));
    assertThat(AccessRecord.decode(golden("plaintext-access"))).isEqualTo(record);
    AccessFrame records = new AccessFrame(5, filled(32, 1), List.of(filled(3, 2), filled(2, 3)));
    assertThat(hex(records.encode())).isEqualTo(hex(golden("plaintext-accesses")));
    assertThat(AccessFrame.decode(5, golden("plaintext-accesses"))).usingRecursiveComparison().isEqualTo(records);
  }

  /** The plaintext of part 2, without salt and padding. */
  private static byte[] value(Mutation mutation) throws DecryptionException {
    byte[] cluster = filled(16, 1);
    try (RootKey root = new RootKey(SecretBytes.copyOf(filled(32, 2)), cluster, 1);
        SecretBytes key = SecretBytes.copyOf(filled(32, 3));
        TenantKeys keys = new TenantKeys(0, cluster, 1, key, SecretBytes.copyOf(filled(32, 4)))) {
      Proposal encrypted = ProposalReader
          .decode(ByteString.copyFrom(ProposalEncrypter.encrypt(root, root::wrap, keys, EncryptionContext.EMPTY,
              new Caller("spiffe://a", "rule", ""), "request", new ProposalEncrypter.ValidityBounds(1, 0, 0),
              List.of(mutation))))
          .orElseThrow();
      EncryptedCommand command = encrypted.commands().getFirst();
      EncryptedPayload part = command.payload(PayloadType.VALUE).orElseThrow();
      return Payload.decrypt(keys.payloadKey(mutation.command().kind().subject()),
          new Payload.Context(cluster, 0, command.stream(),
              mutation.command().kind(), PayloadType.VALUE, encrypted.request(), 0),
          part.info().commitment(), part.stored());
    }
  }

  private static Proposal proposal(Command command) {
    return new Proposal(0x0101, BlindedName.of(filled(16, 0xa1)), BlindedName.of(filled(16, 0xa2)), 0x0202, 0x0303,
        0x0404,
        0x0505, List.of(new EncryptedCommand(command, BlindedName.of(filled(16, 0xa3)), 0x0606, List.of(0x0707, 0x0808),
            List.of(part(PayloadType.DESCRIPTOR, 3), part(PayloadType.REQUEST, 4)))));
  }

  private static EncryptedPayload part(PayloadType part, int size) {
    return new EncryptedPayload(new PayloadInfo(part, size, filled(32, 0xc0 + part.code())),
        new byte[Payload.STORED_PREFIX_BYTES + size]);
  }

}
