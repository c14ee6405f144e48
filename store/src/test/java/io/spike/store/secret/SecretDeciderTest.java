package io.spike.store.secret;

import static org.assertj.core.api.Assertions.assertThat;

import io.spike.store.entry.BlindedName;
import io.spike.store.entry.Entry;
import io.spike.store.entry.Header;
import io.spike.store.proposal.Decision;
import io.spike.store.proposal.Refusal;
import io.spike.store.testing.InMemoryLogView;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Random;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The versioning rules of SPIKE's state layer, case by case. */
class SecretDeciderTest {

  private static final Refusal UNKNOWN = new Refusal.SecretUnknown();
  private static final Refusal NOTHING = new Refusal.NothingRestored();
  private static final SecretEntries NO_ENTRIES = new SecretEntries() {
    @Override
    public Optional<Entry> entry(long sequence) {
      return Optional.empty();
    }

    @Override
    public boolean hasValue(long sequence) {
      return false;
    }
  };

  private @Nullable Secret secret;
  private long sequence;

  // ---- put

  @Test
  void firstWriteIsVersionOne() {
    write(1);
    assertThat(state()).isEqualTo("current=1 oldest=1 [1]");
  }

  @Test
  void writeBeyondLimitDropsOldestVersions() {
    write(4, 3);
    assertThat(state()).isEqualTo("current=4 oldest=2 [2, 3, 4]");
  }

  @Test
  void deletedVersionsCountAgainstMaxVersions() {
    write(3, 3);
    delete(2L);
    write(1, 3);
    assertThat(state()).isEqualTo("current=4 oldest=2 [-2, 3, 4]");
  }

  @Test
  void versionNumberIsNeverReused() {
    write(3);
    delete(3L);
    assertThat(state()).isEqualTo("current=2 oldest=1 [1, 2, -3]");
    write(1);
    assertThat(state()).isEqualTo("current=4 oldest=1 [1, 2, -3, 4]");
  }

  @Test
  void writeAfterDeletingAllVersionsLeavesOldestVersionFieldZero() {
    write(1);
    delete();
    write(1);
    assertThat(state()).isEqualTo("current=2 oldest=0 [-1, 2]");
  }

  @Test
  void maxVersionsIsSetByFirstWriteOnly() {
    write(1, 2);
    write(3, 10);
    assertThat(state()).isEqualTo("current=4 oldest=3 [3, 4]");
  }

  @Test
  void writeWithNewLimitContinuesVersionNumbers() {
    write(2);
    InMemoryLogView log = new InMemoryLogView();
    log.head = existing().encode();
    assertThat(log.assertAccepts(new SecretCommand.WriteWithMaxVersions(5)).version()).isEqualTo(3);
  }

  @Test
  void expectedVersionMustBeCurrent() {
    write(2);
    assertThat(refusal(SecretDecider.write(secret, new SecretCommand.WriteSecret(OptionalLong.of(1), 10))))
        .isEqualTo(new Refusal.VersionConflict(2));
    assertThat(refusal(SecretDecider.write(null, new SecretCommand.WriteSecret(OptionalLong.of(1), 10))))
        .isEqualTo(new Refusal.VersionConflict(0));
    delete(2L, 1L);
    assertThat(SecretDecider.write(secret, new SecretCommand.WriteSecret(OptionalLong.of(0), 10)))
        .isInstanceOf(Decision.Accepted.class);
  }

  // ---- delete

  @Test
  void deleteDefaultsToCurrentVersion() {
    write(2);
    delete();
    assertThat(state()).isEqualTo("current=1 oldest=1 [1, -2]");
    delete(0L);
    assertThat(state()).isEqualTo("current=0 oldest=0 [-1, -2]");
  }

  @Test
  void deletingVersionZeroTargetsVersionCurrentBeforeRequest() {
    write(3);
    delete(3L, 0L);
    assertThat(state()).isEqualTo("current=2 oldest=1 [1, 2, -3]");
  }

  @Test
  void deleteSkipsUnknownVersions() {
    write(2);
    delete(9L, -1L, 1L);
    assertThat(state()).isEqualTo("current=2 oldest=2 [-1, 2]");
  }

  @Test
  void deleteWithoutLiveVersionChangesNothing() {
    write(1);
    delete();
    delete();
    assertThat(state()).isEqualTo("current=0 oldest=0 [-1]");
  }

  @Test
  void repeatedDeleteUpdatesDeletionTime() {
    write(2);
    delete(1L);
    long first = deleted(1);
    delete(1L);
    assertThat(deleted(1)).isGreaterThan(first);
  }

  @Test
  void onlyDeletingCurrentVersionChangesUpdateTime() {
    write(2);
    long before = existing().updated();
    delete(1L);
    assertThat(existing().updated()).isEqualTo(before);
    delete(2L);
    assertThat(existing().updated()).isGreaterThan(before);
  }

  // ---- undelete

  @Test
  void undeleteOfLiveOrUnknownVersionIsRejected() {
    write(2);
    delete(2L);
    assertThat(undelete()).isEqualTo(NOTHING);
    assertThat(undelete(0L)).isEqualTo(NOTHING);
    assertThat(undelete(1L)).isEqualTo(NOTHING);
    assertThat(undelete(9L)).isEqualTo(NOTHING);
    assertThat(undelete(-2L)).isEqualTo(NOTHING);
  }

  @Test
  void undeleteDefaultsToHighestVersionWhenAllAreDeleted() {
    write(2);
    delete(1L, 2L);
    assertThat(undelete()).isNull();
    assertThat(state()).isEqualTo("current=2 oldest=2 [-1, 2]");
    delete(2L);
    assertThat(undelete(0L)).isNull();
    assertThat(state()).isEqualTo("current=2 oldest=2 [-1, 2]");
  }

  @Test
  void undeletingHigherVersionMakesItCurrent() {
    write(3);
    delete(3L, 1L);
    assertThat(undelete(1L)).isNull();
    assertThat(state()).isEqualTo("current=2 oldest=1 [1, 2, -3]");
    assertThat(undelete(3L, 7L)).isNull();
    assertThat(state()).isEqualTo("current=3 oldest=1 [1, 2, 3]");
  }

  @Test
  void deleteAndUndeleteRejectUnknownSecret() {
    assertThat(refusal(SecretDecider.delete(null, new SecretCommand.DeleteVersions(List.of())))).isEqualTo(UNKNOWN);
    assertThat(refusal(SecretDecider.undelete(null, new SecretCommand.UndeleteVersions(List.of())))).isEqualTo(UNKNOWN);
  }

  // ---- random histories

  /** Any commands in any order: numbers only grow, current is live or none, and the head survives its codec. */
  @ParameterizedTest
  @ValueSource(longs = {1, 2, 3, 4, 5, 6, 7, 8})
  void randomHistoryKeepsInvariants(long seed) {
    Random random = new Random(seed);
    long highest = 0;
    write(1, 1 + random.nextInt(5));
    for (int i = 0; i < 300; i++) {
      long number = random.nextInt(12) - 1L;
      switch (random.nextInt(4)) {
        case 0 -> write(1);
        case 2 -> destroy(number);
        case 1 -> delete(number);
        default -> undelete(number);
      }
      Secret now = existing();
      assertThat(now.highest()).isGreaterThanOrEqualTo(highest);
      highest = now.highest();
      assertThat(now.current() == 0 || now.version(now.current()).orElseThrow().live()).isTrue();
      assertThat(now.versions().stream().filter(Secret.Version::live).noneMatch(v -> v.number() > now.current()))
          .isTrue();
      assertThat(now.versions()).hasSizeLessThanOrEqualTo(now.maxVersions());
      assertThat(Secret.decode(now.encode())).isEqualTo(now);
    }
  }

  // ---- destroy

  @Test
  void destroyedVersionCannotBeUndeleted() {
    write(3);
    destroy(2L);
    assertThat(state()).isEqualTo("current=3 oldest=1 [1, -2, 3]");
    assertThat(undelete(2L)).isEqualTo(NOTHING);
  }

  @Test
  void destroyingCurrentPromotesPreviousLiveVersion() {
    write(3);
    destroy(0L);
    assertThat(state()).isEqualTo("current=2 oldest=1 [1, 2, -3]");
    write(1);
    assertThat(state()).isEqualTo("current=4 oldest=1 [1, 2, -3, 4]");
  }

  @Test
  void destroyAppliesToDeletedVersionsAndSkipsUnknownOnes() {
    write(2);
    delete(1L);
    destroy(1L, 7L, -1L);
    assertThat(existing().version(1).orElseThrow().destroyedAt()).isPositive();
    assertThat(undelete(1L)).isEqualTo(NOTHING);
  }

  @Test
  void destroyIsIdempotent() {
    write(1);
    destroy(1L);
    long when = existing().version(1).orElseThrow().destroyedAt();
    destroy(1L);
    delete(1L);
    assertThat(existing().version(1).orElseThrow().destroyedAt()).isEqualTo(when);
    assertThat(deleted(1)).isZero();
  }

  @Test
  void destroyRejectsUnknownSecret() {
    assertThat(refusal(SecretDecider.destroy(null, new SecretCommand.DestroyVersions(List.of(1L)), NO_ENTRIES)))
        .isEqualTo(UNKNOWN);
  }

  // ---- helpers

  private void destroy(Long... versions) {
    evolve(SecretDecider.destroy(secret, new SecretCommand.DestroyVersions(Arrays.asList(versions)), NO_ENTRIES));
  }

  private void write(int times) {
    write(times, 10);
  }

  private void write(int times, int maxVersions) {
    for (int i = 0; i < times; i++) {
      evolve(SecretDecider.write(secret, new SecretCommand.WriteSecret(OptionalLong.empty(), maxVersions)));
    }
  }

  private void delete(Long... versions) {
    evolve(SecretDecider.delete(secret, new SecretCommand.DeleteVersions(Arrays.asList(versions))));
  }

  private @Nullable Refusal undelete(Long... versions) {
    Decision decision = SecretDecider.undelete(secret, new SecretCommand.UndeleteVersions(Arrays.asList(versions)));
    if (decision instanceof Decision.Refused(Refusal refusal)) {
      return refusal;
    }
    evolve(decision);
    return null;
  }

  private void evolve(Decision decision) {
    Decision.Accepted accepted = (Decision.Accepted) decision;
    SecretEvent event = (SecretEvent) accepted.event();
    sequence++;
    Header header = new Header(1, sequence, secret == null ? 0 : secret.lastSequence(), 0, event.kind(),
        BlindedName.NONE,
        BlindedName.NONE, BlindedName.NONE, 0, 1, 1000 + sequence, 0, 0, 0, 0, 1, 1, accepted.version(),
        accepted.generation(),
        0, List.of(), List.of());
    secret = Secret.evolve(secret, header, event);
  }

  private Secret existing() {
    if (secret == null) {
      throw new AssertionError("nothing was written");
    }
    return secret;
  }

  private long deleted(long number) {
    return existing().version(number).orElseThrow().softDeletedAt();
  }

  private String state() {
    List<Long> numbers = new ArrayList<>();
    existing().versions().forEach(v -> numbers.add(v.live() ? v.number() : -v.number()));
    return "current=" + existing().current() + " oldest=" + existing().oldest() + " " + numbers;
  }

  private static Refusal refusal(Decision decision) {
    return ((Decision.Refused) decision).refusal();
  }
}
