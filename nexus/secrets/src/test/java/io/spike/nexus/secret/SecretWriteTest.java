package io.spike.nexus.secret;

import static io.spike.nexus.secret.VersionSelection.CURRENT;
import static io.spike.nexus.secret.VersionSelection.NEWEST;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.spike.api.wire.ValuesJson;
import io.spike.nexus.call.Failure;
import io.spike.nexus.secret.VersionChange.Action;
import io.spike.store.log.Origin;
import io.spike.store.metadata.MetadataCommand;
import io.spike.store.metadata.MetadataFields;
import io.spike.store.metadata.RecordKind;
import io.spike.store.proposal.Command;
import io.spike.store.proposal.Mutation;
import io.spike.store.secret.Secret;
import io.spike.store.secret.SecretCommand;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

/** The planning rules of each operation, on constructed states. */
class SecretWriteTest {

  private static final long NOW = 1000;
  private static final long METADATA_SEQUENCE = 70;
  private static final OptionalLong ANY = OptionalLong.empty();
  private static final byte[] JSON = "{\"k\":\"v\"}".getBytes(UTF_8);
  private static final Failure NO_SECRET = Failure.notFound("no secret");
  private static final Command WRITE = new SecretCommand.WriteSecret(ANY, 10);
  private static final Command WRITE_METADATA = new MetadataCommand.WriteMetadata(METADATA_SEQUENCE);

  private @Nullable Secret stored;
  private MetadataFields metadata = MetadataFields.NONE;
  private MetadataFields defaults = MetadataFields.NONE;

  /** One letter per version, from 1: l for live, d for deleted, x for destroyed. Version n was created at time n. */
  private void versions(String states) {
    List<Secret.Version> versions = new ArrayList<>();
    for (int number = 1; number <= states.length(); number++) {
      char state = states.charAt(number - 1);
      versions.add(new Secret.Version(number, number, number, state == 'd' ? 50 : 0, state == 'x' ? 50 : 0));
    }
    stored = new Secret(1, states.lastIndexOf('l') + 1, states.indexOf('l') + 1, states.length(), 10, 1, 1, 1, 60,
        versions);
  }

  private WritePlan plan(VersionSelection selection, SecretWrite write) throws Exception {
    return write.plan(new WriteContext("db", selection,
        new SecretState(stored, METADATA_SEQUENCE, metadata, 5, defaults, NOW, Origin.BOOTSTRAP, FixedRecords.NONE,
            false),
        10,
        ValuesJson::differingNames,
        version -> Optional.of(new SecretValue(version, ("{\"n\":\"" + version.number() + "\"}").getBytes(UTF_8))),
        () -> NO_SECRET));
  }

  private List<Command> commands(VersionSelection selection, SecretWrite write) throws Exception {
    return plan(selection, write).mutations().stream().map(Mutation::command).toList();
  }

  private void assertConflict(VersionSelection selection, SecretWrite write, long actual) {
    assertThatThrownBy(() -> plan(selection, write)).isInstanceOfSatisfying(Failure.class,
        failure -> assertThat(failure.currentVersion()).hasValue(actual));
  }

  private static PutWrite put(long cas) {
    return new PutWrite(JSON, OptionalLong.of(cas));
  }

  private static PatchWrite patch(OptionalLong cas) {
    return new PatchWrite(byte[]::clone, new byte[0], cas, _ -> true);
  }

  private static VersionChange change(Action action, Long... versions) {
    return VersionChange.of(action, List.of(versions));
  }

  private static MetadataFields lastMetadata(WritePlan plan) throws Exception {
    return MetadataFields.decode(plan.mutations().getLast().content());
  }

  @Test
  void putDependsOnExistingVersionsOnlyWhenCasIsGiven() throws Exception {
    assertThat(commands(CURRENT, new PutWrite(JSON, ANY))).containsExactly(WRITE);
    assertThat(plan(CURRENT, new PutWrite(JSON, ANY)).dependsOnVersions()).isFalse();
    assertThat(plan(CURRENT, put(0)).dependsOnVersions()).isTrue();
  }

  @Test
  void casUsesLatestLiveVersionOnNativeApiAndLatestOnVaultApi() throws Exception {
    versions("lld");
    assertThat(commands(CURRENT, put(2))).containsExactly(WRITE);
    assertThat(commands(CURRENT, put(0))).containsExactly(WRITE);
    assertConflict(CURRENT, put(3), 0);
    assertThat(commands(NEWEST, put(3))).containsExactly(WRITE);
    assertConflict(NEWEST, put(2), 3);
  }

  @Test
  void casZeroTreatsExpiredSecretAsAbsentOnlyOnNativeApi() throws Exception {
    versions("l");
    assertConflict(CURRENT, put(0), 1);
    metadata = metadata.withLifetime(0, 10);
    assertThat(commands(CURRENT, put(0))).containsExactly(WRITE);
    assertConflict(NEWEST, put(0), 1);
  }

  @Test
  void vaultCasRestartsAtZeroAfterSecretIsRemoved() throws Exception {
    versions("xx");
    metadata = MetadataFields.removed(2);
    assertThat(commands(NEWEST, put(0))).containsExactly(WRITE);
    assertConflict(NEWEST, put(2), 0);
  }

  @Test
  void putAppliesTenantDefaults() throws Exception {
    defaults = defaults.withCasRequired(true).withMaxVersions(3);
    assertThatThrownBy(() -> plan(NEWEST, new PutWrite(JSON, ANY))).isSameAs(SecretService.CAS_REQUIRED);
    assertThat(commands(NEWEST, put(0))).containsExactly(new SecretCommand.WriteWithMaxVersions(3));
  }

  @Test
  void patchBuildsOnCurrentVersionAndZeroesPlaintextAfterward() throws Exception {
    versions("ll");
    byte[] derived;
    try (WritePlan plan = plan(CURRENT, patch(ANY))) {
      derived = plan.mutations().getFirst().content();
      assertThat(derived).asString(UTF_8).isEqualTo("{\"n\":\"2\"}");
      assertThat(plan.dependsOnVersions()).isTrue();
    }
    assertThat(derived).containsOnly(0);
  }

  @Test
  void patchNeedsReadableVersion() throws Exception {
    assertThatThrownBy(() -> plan(CURRENT, patch(ANY))).isSameAs(NO_SECRET);
    versions("ld");
    assertThat(commands(CURRENT, patch(ANY))).isEmpty();
    assertThat(commands(NEWEST, patch(ANY))).isEmpty();
    assertConflict(NEWEST, patch(OptionalLong.of(1)), 2);
  }

  @Test
  void deletingOrRestoringMissingSecretFailsOnlyOnNativeApi() throws Exception {
    for (Action action : Action.values()) {
      assertThatThrownBy(() -> plan(CURRENT, change(action, 1L))).isSameAs(NO_SECRET);
      assertThat(commands(NEWEST, change(action, 1L))).isEmpty();
    }
  }

  @Test
  void vaultDeleteUndeleteAndDestroySkipUnaffectedVersions() throws Exception {
    versions("xdl");
    assertThat(commands(NEWEST, change(Action.DELETE, 1L, 2L, 3L, 4L)))
        .containsExactly(new SecretCommand.DeleteVersions(List.of(3L)));
    assertThat(commands(NEWEST, change(Action.DESTROY, 1L, 2L, 4L)))
        .containsExactly(new SecretCommand.DestroyVersions(List.of(2L)));
    assertThat(commands(NEWEST, change(Action.UNDELETE, 1L, 3L))).isEmpty();
    assertThat(commands(VersionSelection.FALLBACK, change(Action.DELETE, 1L, 4L)))
        .containsExactly(new SecretCommand.DeleteVersions(List.of(1L, 4L)));
  }

  @Test
  void destroyAllExpandsToExplicitVersionNumbers() throws Exception {
    versions("dll");
    assertThat(commands(CURRENT, new VersionChange(Action.DESTROY, List.of(), true, ANY)))
        .containsExactly(new SecretCommand.DestroyVersions(List.of(1L, 2L, 3L)));
    assertConflict(CURRENT, new VersionChange(Action.DESTROY, List.of(), true, OptionalLong.of(2)), 3);
  }

  @Test
  void undeleteRenewsExpiredVersion() throws Exception {
    versions("l");
    metadata = metadata.withLifetime(0, 10);
    assertThat(commands(CURRENT, change(Action.UNDELETE))).containsExactly(
        new SecretCommand.DeleteVersions(List.of(1L)), new SecretCommand.UndeleteVersions(List.of(1L)), WRITE_METADATA);
    assertThat(lastMetadata(plan(CURRENT, change(Action.UNDELETE))).expiries()).isEqualTo(Map.of(1L, NOW + 10));
  }

  @Test
  void removingRecreatedSecretDestroysOnlyNewVersions() throws Exception {
    assertThat(commands(NEWEST, new SecretRemoval())).isEmpty();
    versions("xxll");
    metadata = MetadataFields.removed(2);
    assertThat(commands(NEWEST, new SecretRemoval())).containsExactly(
        new SecretCommand.DestroyVersions(List.of(3L, 4L)),
        WRITE_METADATA);
    assertThat(lastMetadata(plan(NEWEST, new SecretRemoval())).removed()).isEqualTo(4);
  }

  @Test
  void writeWithUnchangedAttributesDoesNotRewriteMetadata() throws Exception {
    versions("l");
    assertThat(commands(CURRENT, new TypedWrite(metadata.attributes(), JSON, "", null, null))).containsExactly(WRITE);
    assertThat(commands(CURRENT, new TypedWrite(metadata.attributes(), null, "", null, null))).isEmpty();
    assertThatThrownBy(() -> plan(CURRENT, new TypedWrite(metadata.attributes(), JSON, "0-0-0", null, null)))
        .hasMessageContaining("has changed since it was read");
  }

  @Test
  void metadataWriteUpdatesEitherSecretOrTenantDefaults() throws Exception {
    defaults = defaults.withCasRequired(true);
    MetadataUpdate update = old -> old.withMaxVersions(4);
    WritePlan own = plan(NEWEST, new MetadataWrite(update, new byte[0], false));
    assertThat(own.mutations().getFirst().path()).isEqualTo(RecordKind.SECRET_METADATA.name("db"));
    assertThat(lastMetadata(own)).isEqualTo(metadata.withMaxVersions(4).withUpdateTime(NOW));
    WritePlan shared = plan(NEWEST, new MetadataWrite(update, new byte[0], true));
    assertThat(shared.mutations().getFirst().path()).isEqualTo(RecordKind.TENANT_DEFAULTS.name());
    assertThat(lastMetadata(shared)).isEqualTo(defaults.withMaxVersions(4).withUpdateTime(NOW));
  }

  @Test
  void differentRequestsHaveDifferentDigests() {
    List<SecretWrite> writes = Arrays.asList(new PutWrite(JSON, ANY), put(0), put(-1), patch(ANY),
        patch(OptionalLong.of(0)),
        change(Action.DELETE), change(Action.DELETE, 0L), change(Action.DESTROY),
        new VersionChange(Action.DELETE, List.of(), true, ANY), new SecretRemoval(),
        new TypedWrite(metadata.attributes(), JSON, "", null, null),
        new TypedWrite(metadata.attributes(), null, "", null, null), new MetadataWrite(old -> old, new byte[0], false),
        new MetadataWrite(old -> old, new byte[0], true));
    assertThat(writes.stream().map(write -> {
      RequestDigest digest = new RequestDigest();
      write.addToDigest(digest);
      return HexFormat.of().formatHex(digest.finish());
    })).doesNotHaveDuplicates();
  }
}
