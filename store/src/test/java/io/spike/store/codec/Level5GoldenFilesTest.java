package io.spike.store.codec;

import static io.spike.store.codec.GoldenFilesTest.golden;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.DescriptorProtos.DescriptorProto;
import com.google.protobuf.DescriptorProtos.EnumDescriptorProto;
import com.google.protobuf.DescriptorProtos.FileDescriptorProto;
import com.google.protobuf.DescriptorProtos.FileDescriptorSet;
import io.spike.api.Issuer;
import io.spike.api.LoginBlock;
import io.spike.api.RotationRule;
import io.spike.api.wire.Codecs;
import io.spike.store.Backups;
import io.spike.store.EventStore;
import io.spike.store.StoredTransitKeys;
import io.spike.store.crypto.SecretBytes;
import io.spike.store.history.SegmentArchive;
import io.spike.store.index.AuditFilter;
import io.spike.store.index.AuditIndex;
import io.spike.store.index.IndexedRecord;
import io.spike.store.index.SecretUseSummary;
import io.spike.store.metadata.GroupMembership;
import io.spike.store.metadata.MetadataFields;
import io.spike.store.metadata.PruningProgress;
import io.spike.store.metadata.RecordKind;
import io.spike.store.metadata.StoredSecretId;
import io.spike.store.policy.PatternForm;
import io.spike.store.policy.Permission;
import io.spike.store.policy.PolicyText;
import io.spike.store.proto.SecretTerms;
import io.spike.store.proto.SegmentInfo;
import io.spike.store.proto.TransitKeyRecord;
import io.spike.store.testing.StoreFixture;
import java.io.ByteArrayInputStream;
import java.io.DataInputStream;
import java.io.IOException;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Release 0.2.0 wrote these files, under a throwaway root key. Its log has a transit key, a met and a failed
 * precondition, and one read in each stage of compaction, named after that stage.
 */
class Level5GoldenFilesTest {

  @TempDir
  private Path directory = Path.of("");

  @Test
  void raftLogReplaysToSameState() throws Exception {
    try (StoreFixture fixture = StoreFixture.uninitialized(directory.resolve("store"))) {
      for (DataInputStream in = open("level-5-raft-log"); in.available() > 0;) {
        fixture.applyBatch(in.readNBytes(in.readInt()));
      }
      assertThat(fixture.store.state().root()).isEqualTo(golden("level-5-state-root"));
      assertContent(fixture);
    }
  }

  @Test
  void backupRestores() throws Exception {
    try (StoreFixture fixture = StoreFixture.uninitialized(directory.resolve("store"))) {
      assertThat(Backups.restore(fixture.store.replica(), open("level-5-backup")).signed()).isTrue();
      assertContent(fixture);
    }
  }

  private void assertContent(StoreFixture fixture) throws Exception {
    EventStore store = fixture.store;
    assertThat(store.sealManager().unseal(SecretBytes.copyOf(golden("level-5-root-key")))).isTrue();
    int acme = store.tenants().number("acme").orElseThrow();
    assertThat(fixture.value(acme, "db/creds", 0)).isEqualTo("{\"v\":\"second\"}");

    StoredTransitKeys keys = StoredTransitKeys.of(store);
    assertThat(keys.list(acme).names()).containsExactly("orders");
    try (StoredTransitKeys.Slot slot = keys.find(acme, "orders")) {
      assertThat(
          Objects.requireNonNull(slot.key()).decrypt(1, new byte[0], "row".getBytes(UTF_8),
              golden("level-5-transit-ciphertext")))
          .asString(UTF_8).isEqualTo("hello");
    }

    store.auditLog().useArchive(new GoldenArchive());
    try (AuditIndex index = store.auditIndex(directory.resolve("index"))) {
      index.apply(store.log().readEntries(index.position() + 1, store.state().sequence(), 1000));
      List<IndexedRecord> records = new ArrayList<>();
      assertThat(index.newReader().scan(AuditFilter.SUCCESSFUL.inTenant(acme), null, 1000, records::add)).isNull();
      assertThat(records).filteredOn(record -> record.isRead() && record.isSecretUse())
          .extracting(record -> record.access().actor()).containsExactly("recent", "packed", "archived");
      assertThat(index.newReader().usesOf("tenants/acme/db/creds")).extracting(SecretUseSummary::identity)
          .contains("recent", "packed", "archived", "deleted");
    }
  }

  @Test
  void loginRecordsKeepTheirBytesAndNames() throws Exception {
    List<GroupMembership> groups = GroupMembership.decode(golden("level-5-groups"));
    assertThat(groups.getFirst()).extracting(GroupMembership::issuer, GroupMembership::role, GroupMembership::groups,
        GroupMembership::confirmedAt, GroupMembership::subject)
        .containsExactly("sso", 7L, List.of("dev", "ops"), Instant.ofEpochSecond(8), "ann");
    assertThat(GroupMembership.encode(groups)).isEqualTo(golden("level-5-groups"));
    assertThat(RecordKind.GROUPS.name(GroupMembership.key("spiffe://a/b")))
        .isEqualTo("groups/90bfce725fbbe1f44e56d1b52d7fb3fb1547b9bf5c4290f891437afff5fe9ad6");

    List<StoredSecretId> ids = StoredSecretId.decode(golden("level-5-secret-ids"));
    assertThat(ids.getFirst().details()).isEqualTo(new StoredSecretId.Details("accessor", "spiffe://a/b",
        Instant.ofEpochSecond(1), Instant.ofEpochSecond(2), Instant.ofEpochSecond(3), 4, List.of("10.0.0.0/8"),
        Map.of("host", "a")));
    assertThat(StoredSecretId.encode(ids)).isEqualTo(golden("level-5-secret-ids"));
    assertThat(RecordKind.SECRET_IDS.name(StoredSecretId.bucketKey("approle", "web", 1, 2)))
        .isEqualTo("secret-ids/approle/web/1/2");

    Issuer issuer = Codecs.of(Issuer.class).decode(golden("level-5-issuer"));
    assertThat(issuer.blocks()).containsExactly(new LoginBlock("ann", null),
        new LoginBlock("bob", Instant.ofEpochSecond(7)));
    assertThat(Codecs.of(Issuer.class).encode(issuer)).isEqualTo(golden("level-5-issuer"));
  }

  @Test
  void otherRecordsKeepTheirBytes() throws Exception {
    PruningProgress progress = new PruningProgress(1, Map.of(2, 3L));
    assertThat(progress.encode()).isEqualTo(golden("level-5-pruning"));
    assertThat(PruningProgress.decode(golden("level-5-pruning"))).isEqualTo(progress);

    PolicyText policy = new PolicyText("group:sso:dev", "^a/.*$", List.of(Permission.METADATA), PatternForm.FULL);
    assertThat(policy.encode()).isEqualTo(golden("level-5-policy"));
    assertThat(PolicyText.decode(golden("level-5-policy"))).isEqualTo(policy);

    MetadataFields metadata = MetadataFields.decode(golden("level-5-metadata"));
    assertThat(metadata.nonSecretKeys()).containsExactly("port");
    assertThat(metadata.rotation().orElseThrow().rule())
        .isEqualTo(new RotationRule("db", List.of("password"), "user", 32, 86400, 60));
    assertThat(metadata.encode()).isEqualTo(golden("level-5-metadata"));
  }

  /** Covers the fields that no other golden file sets. */
  @Test
  void protobufFieldsKeepTheirNumbersAndTypes() throws Exception {
    List<FileDescriptorProto> current = Stream
        .of(SecretTerms.getDescriptor(), SegmentInfo.getDescriptor(), TransitKeyRecord.getDescriptor())
        .map(message -> message.getFile().toProto()).toList();
    assertThat(fields(current))
        .containsAll(fields(FileDescriptorSet.parseFrom(golden("level-5-schema")).getFileList()));
  }

  private static List<String> fields(List<FileDescriptorProto> files) {
    List<String> fields = new ArrayList<>();
    files.forEach(file -> addFields("", file.getMessageTypeList(), file.getEnumTypeList(), fields));
    return fields;
  }

  private static void addFields(String parent, List<DescriptorProto> messages, List<EnumDescriptorProto> enums,
      List<String> fields) {
    enums.forEach(
        type -> type.getValueList().forEach(value -> fields.add(parent + value.getName() + " = " + value.getNumber())));
    for (DescriptorProto message : messages) {
      String name = parent + message.getName() + ".";
      message.getFieldList().forEach(field -> fields.add(name + field.getName() + " = " + field.getNumber() + " "
          + field.getLabel() + " " + field.getType() + field.getTypeName()));
      addFields(name, message.getNestedTypeList(), message.getEnumTypeList(), fields);
    }
  }

  private static DataInputStream open(String name) throws IOException {
    return new DataInputStream(new ByteArrayInputStream(golden(name)));
  }

  private static final class GoldenArchive implements SegmentArchive {

    @Override
    public byte[] get(String name) throws IOException {
      for (DataInputStream in = open("level-5-archive"); in.available() > 0;) {
        String stored = in.readUTF();
        byte[] content = in.readNBytes(in.readInt());
        if (stored.equals(name)) {
          return content;
        }
      }
      throw new NoSuchFileException(name);
    }

    @Override
    public void put(String name, byte[] content) throws IOException {
      throw new IOException("the archive is read-only");
    }

    @Override
    public void delete(String name) throws IOException {
      throw new IOException("the archive is read-only");
    }
  }
}
