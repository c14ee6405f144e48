package io.spike.store.compaction;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.spike.store.Backups;
import io.spike.store.EventStore;
import io.spike.store.IssuerAccess;
import io.spike.store.LogKeys;
import io.spike.store.PrunableValues;
import io.spike.store.audit.AuditEvent;
import io.spike.store.backup.BackupFile;
import io.spike.store.crypto.SecretBytes;
import io.spike.store.entry.PayloadType;
import io.spike.store.log.EventLogReplay;
import io.spike.store.log.LogCopy;
import io.spike.store.metadata.EntryLifetime;
import io.spike.store.metadata.RecordKind;
import io.spike.store.metadata.StoredRecord;
import io.spike.store.proposal.Mutation;
import io.spike.store.proposal.Outcome;
import io.spike.store.proto.CompactLog;
import io.spike.store.segment.CompactCommand;
import io.spike.store.segment.CompactionStep;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class RecordRemovalTest {

  private static final String TOKEN = RecordKind.TOKEN.name("a");
  private static final String BUCKET = RecordKind.SECRET_IDS.name("a");
  private static final String KEY = RecordKind.TRANSIT_KEY.name("a");
  private static final byte[] EMPTY = {};

  @TempDir
  private Path directory = Path.of("");
  private CompactedStore c;
  private long monotonicTime;

  @BeforeEach
  void open() throws Exception {
    c = new CompactedStore(directory);
  }

  @AfterEach
  void replayAndClose() throws Exception {
    try (CompactedStore closing = c) {
      assertThat(EventLogReplay.reproducesState(closing.store.log(), directory.resolve("replay"))).isTrue();
    }
  }

  private void pack() throws Exception {
    if (!c.store.log().storage().enabled()) {
      c.configure(0, false);
    }
    c.compact();
    pass(Duration.ZERO);
  }

  private void pass(Duration time) throws Exception {
    c.advance(time);
    monotonicTime += time.toNanos();
    c.compactor.removeTemporaryEntries(c.fixture.clock, monotonicTime);
  }

  private boolean isStored(long sequence) {
    return c.store.log().entry(sequence).isPresent();
  }

  @Test
  void revocationStaysUntilTokenExpiresAndIsStillAudited() throws Exception {
    long revocation = c.writeRecord(0, TOKEN, c.lasting(Duration.ofHours(1)), EMPTY);
    pack();
    pass(Duration.ofHours(1));
    assertThat(isStored(revocation)).isTrue();

    pass(Duration.ofMinutes(1));
    assertThat(isStored(revocation)).isFalse();
    assertThat(c.store.metadata().sequence(0, TOKEN)).isZero();
    assertThat(c.query(CompactedStore.filter(null, "", TOKEN, ""), 9)).hasSize(1);
    assertThat(c.store.log().segments().rangesWithTemporaryEntries(0)).isEmpty();
  }

  @Test
  void clockJumpRemovesNoRevocation() throws Exception {
    long revocation = c.writeRecord(0, TOKEN, c.lasting(Duration.ofHours(1)), EMPTY);
    c.advance(Duration.ofHours(5));
    pack();
    pass(Duration.ofMinutes(59));
    assertThat(isStored(revocation)).isTrue();
  }

  @Test
  void expiredEntriesLeaveAlmostNothing() throws Exception {
    c.configure(1, false);
    long before = backupBytes();
    for (int i = 0; i < 1000; i++) {
      c.writeRecord(c.acme, BUCKET + i % 50, c.lasting(Duration.ZERO), EMPTY);
    }
    pack();
    pass(Duration.ofMinutes(1));
    pack();
    assertThat((backupBytes() - before) / 1000).as("less than one hash each").isLessThan(32);
  }

  private long backupBytes() throws Exception {
    ByteArrayOutputStream file = new ByteArrayOutputStream();
    c.store.backups().write(file);
    return file.size();
  }

  @Test
  void proposalCannotBeAppliedAgainBeforeOrAfterRemoval() throws Exception {
    byte[] proposal = c.recordProposal(c.acme, BUCKET, c.lasting(Duration.ZERO), EMPTY);
    long sequence = c.fixture.accept(proposal).sequence();
    assertThat(c.fixture.apply(proposal).getFirst()).isInstanceOf(Outcome.Refused.class);
    pack();
    pass(Duration.ofMinutes(1));
    assertThat(isStored(sequence)).isFalse();
    assertThat(c.fixture.apply(proposal).getFirst()).isInstanceOf(Outcome.Refused.class);
  }

  /** Without a renewal that shortened it, or a cutoff, a restore to that position would give the token its first expiry. */
  @ParameterizedTest
  @ValueSource(strings = {"token/a", "id-cutoffs/a"})
  void replacedLimitStaysUntilTokenExpires(String name) throws Exception {
    long renewal = c.writeRecord(0, name, c.lasting(Duration.ofHours(1)), EMPTY);
    c.writeRecord(0, name, c.lasting(Duration.ofHours(1)), EMPTY);
    pack();
    pass(Duration.ofHours(1));
    assertThat(isStored(renewal)).isTrue();

    pass(Duration.ofMinutes(1));
    assertThat(isStored(renewal)).isFalse();
  }

  @Test
  void sealedTenantLosesReplacedEntryButNotItsAuditRecord() throws Exception {
    long replaced = c.writeRecord(c.acme, BUCKET, EntryLifetime.UNTIL_REPLACED, EMPTY);
    long current = c.writeRecord(c.acme, BUCKET, EntryLifetime.UNTIL_REPLACED, EMPTY);
    c.setSealed(true);
    pack();
    pass(Duration.ofDays(400));
    c.setSealed(false);
    pack();
    assertThat(List.of(replaced, current)).filteredOn(this::isStored).containsExactly(current);
    assertThat(c.query(CompactedStore.filter(c.acme, "", BUCKET, ""), 9)).hasSize(2);
  }

  @Test
  void auditRecordOfRemovedEntryFollowsItsOwnTenantsRetention() throws Exception {
    c.write(0, "", new AuditEvent.RetentionChanged(1, 1));
    c.writeRecord(c.acme, BUCKET, c.lasting(Duration.ZERO), EMPTY);
    pack();
    pass(Duration.ofDays(3));
    pack();
    assertThat(c.query(CompactedStore.filter(c.acme, "", BUCKET, ""), 9)).hasSize(1);

    c.write(c.acme, "acme", new AuditEvent.RetentionChanged(1, 1));
    pack();
    assertThat(c.query(CompactedStore.filter(c.acme, "", BUCKET, ""), 9)).isEmpty();
  }

  @Test
  void issuerRetryIsRecognizedAfterAnotherChange() {
    List<Boolean> duplicates = new ArrayList<>();
    for (String request : List.of("aa", "ba", "bb", "ba")) {
      Mutation change = c.store.issuers().replace("a", c.store.issuers().head(c.acme, "a"),
          ("{".repeat(200) + request).getBytes(UTF_8));
      duplicates.add(c.fixture.accept(c.store.requestProposals().encrypt(c.acme, CompactedStore.NODE, request,
          c.fixture.clock + Duration.ofMinutes(1).toNanos(), c.store.state(), List.of(change))).duplicate());
    }
    assertThat(duplicates).containsExactly(false, false, false, true);
  }

  @Test
  void restoreNeverRevivesWhatRemovedEntryReplaced() throws Exception {
    long permanent = c.writeRecord(c.acme, BUCKET, EntryLifetime.PERMANENT, EMPTY);
    c.writeRecord(c.acme, BUCKET, c.lasting(Duration.ZERO), EMPTY);
    long position = c.writeMetadata("secret/db");
    long current = c.writeRecord(c.acme, BUCKET, c.lasting(Duration.ZERO), EMPTY);
    pack();
    pass(Duration.ofMinutes(1));
    assertThat(isStored(current)).isTrue();

    ByteArrayOutputStream file = new ByteArrayOutputStream();
    try (LogCopy copy = LogCopy.asOf(c.store.log(), position, directory.resolve("past"));
        EventStore restored = EventStore.open(directory.resolve("restored"))) {
      BackupFile.write(copy, Optional.empty(), file);
      Backups.restore(restored.replica(), new ByteArrayInputStream(file.toByteArray()));
      c.fixture.unseal(restored);
      assertThat(restored.metadata().read(c.acme, RecordKind.SECRET_IDS, "a"))
          .isEqualTo(new StoredRecord<>(RecordKind.SECRET_IDS, "a", permanent, Optional.empty()));
    }
  }

  @Test
  void logRefusesEarlyAndUnorderedRemovals() throws Exception {
    long permanent = c.writeRecord(c.acme, KEY, EntryLifetime.PERMANENT, EMPTY);
    long replacing = c.writeRecord(c.acme, KEY, EntryLifetime.PERMANENT, EMPTY);
    long revocation = c.writeRecord(0, TOKEN, c.lasting(Duration.ofHours(1)), EMPTY);
    long first = c.writeRecord(c.acme, BUCKET, EntryLifetime.UNTIL_REPLACED, EMPTY);
    long second = c.writeRecord(c.acme, BUCKET, EntryLifetime.UNTIL_REPLACED, EMPTY);
    long current = c.writeRecord(c.acme, BUCKET, EntryLifetime.UNTIL_REPLACED, EMPTY);
    pack();
    assertThat(tryRemove(List.of(first))).isFalse();
    c.advance(Duration.ofMinutes(5));

    assertThat(List.of(List.of(permanent), List.of(revocation), List.of(second), List.of(first, first),
        List.of(first, second, current))).noneMatch(this::tryRemove);
    assertThat(c.fixture.apply(c.store.prunableValues().proposeErasure(List.of(replacing))).getFirst())
        .isInstanceOf(Outcome.Refused.class);
    assertThat(tryRemove(List.of(first, second))).isTrue();
  }

  private boolean tryRemove(List<Long> entries) {
    try (SecretBytes key = LogKeys.of(c.store)) {
      return c.fixture.apply(CompactCommand.propose(
          CompactLog.newBuilder().setStep(CompactionStep.REMOVE_TEMPORARY.code())
              .setRevision(c.store.log().storage().revision()).setFirst(1).addAllTokens(entries).build(),
          c.store.state().requireCluster(), key)).getFirst() instanceof Outcome.Accepted;
    }
  }

  @Test
  void replacedKeyIsErasedAfterHistoryPeriodWithoutCompaction() throws Exception {
    long old = c.writeRecord(c.acme, KEY, EntryLifetime.PERMANENT, EMPTY);
    long recent = c.writeRecord(c.acme, KEY, EntryLifetime.PERMANENT, EMPTY);
    c.advance(Duration.ofDays(31));
    long current = c.writeRecord(c.acme, KEY, EntryLifetime.PERMANENT, EMPTY);
    PrunableValues prunable = c.store.prunableValues();
    long end = prunable.newestPrunableSequence(c.store.state());
    long erasure = c.fixture.accept(prunable.proposeErasure(prunable.scan(0, end, 1000).replacingEntries())).sequence();

    assertThat(List.of(old, recent, current)).filteredOn(each -> c.store.log().hasPayload(each, PayloadType.VALUE))
        .containsExactly(recent, current);
    assertThat(c.store.state().requireCluster().lastRemovalSequence()).as("nodes erase it from their files")
        .isEqualTo(erasure);
    assertThat(prunable.scan(0, end, 1000).replacingEntries()).isEmpty();
    assertThatThrownBy(() -> LogCopy.asOf(c.store.log(), old, directory.resolve("old")))
        .hasMessageContaining("restore to entry " + recent);
    try (LogCopy copy = LogCopy.asOf(c.store.log(), recent, directory.resolve("recent"))) {
      assertThat(copy.state().sequence()).isEqualTo(recent);
    }
  }

  @Test
  @Tag("slow")
  void issuerHistoryIsCompleteAndGrowsWithItsChanges() {
    Random random = new Random(1);
    List<String> roles = new ArrayList<>();
    Map<Long, String> written = new HashMap<>();
    long bytes = 0;
    for (int i = 0; i < 300; i++) {
      if (i % 7 == 6) {
        roles.remove(random.nextInt(roles.size()));
      } else {
        roles.add(random.nextInt(roles.size() + 1), "r".repeat(120) + random.nextInt(20));
      }
      String definition = "{" + roles + "}";
      Mutation change = c.store.issuers().replace("a", c.store.issuers().head(c.acme, "a"), definition.getBytes(UTF_8));
      written.put(c.fixture.accept(c.fixture.encrypt(c.acme, change)).sequence(), definition);
      bytes += change.content().length;
    }
    written.forEach((sequence, definition) -> assertThat(IssuerAccess.of(c.store).definition(sequence)).asString(UTF_8)
        .isEqualTo(definition));
    assertThat(bytes / 300).isLessThan(400);
  }
}
