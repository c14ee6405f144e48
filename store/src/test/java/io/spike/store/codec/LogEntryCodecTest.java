package io.spike.store.codec;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.spike.store.audit.AuditEvent;
import io.spike.store.audit.RetentionState;
import io.spike.store.checkpoint.LogEvent;
import io.spike.store.cluster.ClusterEvent;
import io.spike.store.entry.BlindedName;
import io.spike.store.entry.Entry;
import io.spike.store.entry.EntryKind;
import io.spike.store.entry.Event;
import io.spike.store.entry.Header;
import io.spike.store.entry.KeySource;
import io.spike.store.entry.PayloadInfo;
import io.spike.store.entry.PayloadKey;
import io.spike.store.entry.PayloadType;
import io.spike.store.entry.ScrubRange;
import io.spike.store.entry.Subject;
import io.spike.store.policy.PolicyEvent;
import io.spike.store.secret.SecretEvent;
import io.spike.store.tenant.TenantEvent;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class LogEntryCodecTest {

  @ParameterizedTest
  @ValueSource(longs = {1, 2, 3})
  void randomEntriesRoundTrip(long seed) {
    Random random = new Random(seed);
    for (int i = 0; i < 500; i++) {
      Entry entry = entry(random, event(random));
      byte[] stored = EntryCodec.encode(entry);
      Entry read = EntryCodec.decode(stored);
      assertThat(read.header()).isEqualTo(entry.header());
      assertThat(EntryCodec.header(stored)).isEqualTo(entry.header());
      assertThat(read.event().encodeData()).isEqualTo(entry.event().encodeData());
      assertThat(EntryCodec.encode(read)).isEqualTo(stored);
    }
  }

  @Test
  void truncatedOrExtendedEntryIsRejected() {
    Random random = new Random(4);
    byte[] stored = EntryCodec.encode(entry(random, event(random)));
    for (int length = 0; length < stored.length; length++) {
      byte[] cut = Arrays.copyOf(stored, length);
      assertThatThrownBy(() -> EntryCodec.decode(cut)).isInstanceOf(IllegalArgumentException.class);
    }
    assertThatThrownBy(() -> EntryCodec.decode(Arrays.copyOf(stored, stored.length + 1)))
        .isInstanceOf(IllegalArgumentException.class);
  }

  @Test
  void typeCodesAreUniqueAndStable() {
    assertThat(Arrays.stream(EntryKind.values()).map(EntryKind::code)).doesNotHaveDuplicates();
    assertThat(Arrays.stream(Subject.values()).map(Subject::code)).containsExactly(1, 2, 3, 4, 5, 6, 7, 8, 9, 26, 39);
    assertThat(Arrays.stream(PayloadType.values()).map(PayloadType::code)).containsExactly(1, 2, 3, 4);
    for (EntryKind kind : EntryKind.values()) {
      assertThat(kind.code()).as("%s is in the code range of its subject", kind).isBetween(firstCode(kind.subject()),
          firstCode(kind.subject()) + 15);
      assertThat(EntryKind.of(kind.code())).isEqualTo(kind);
      assertThat(Subject.of(kind.subject().code())).isEqualTo(kind.subject());
    }
    assertThatThrownBy(() -> EntryKind.of(31)).hasMessage("entry kind 31 is unknown");
  }

  private static int firstCode(Subject subject) {
    return switch (subject) {
      case CLUSTER -> 0;
      case TENANT -> 16;
      case SECRET -> 32;
      case USE -> 26;
      case NOTE -> 39;
      case POLICY -> 48;
      case AUDIT -> 64;
      case LOG -> 80;
      case NODE -> 96;
      case SCOPE -> 112;
      case ISSUER -> 128;
    };
  }

  private static Entry entry(Random random, Event event) {
    List<PayloadInfo> parts = new ArrayList<>();
    for (PayloadType part : PayloadType.values()) {
      if (random.nextBoolean()) {
        parts.add(new PayloadInfo(part, random.nextInt(1 << 20), bytes(random, 32)));
      }
    }
    List<Integer> scopes = random.ints(random.nextInt(4)).boxed().toList();
    Header header = new Header(random.nextLong(), random.nextLong(), random.nextLong(), random.nextInt(), event.kind(),
        blinded(random), blinded(random), blinded(random), random.nextInt(1000), random.nextInt(1000),
        random.nextLong(), random.nextLong(), random.nextLong(), random.nextLong(), random.nextLong(),
        random.nextInt(), random.nextInt(), random.nextLong(), random.nextLong(), random.nextLong(), scopes, parts);
    return new Entry(header, event);
  }

  private static Event event(Random random) {
    return switch (random.nextInt(27)) {
      case 0 -> new ClusterEvent.Initialized(bytes(random, 16), 3, 2, bytes(random, 32),
          List.of(bytes(random, 32), bytes(random, 32), bytes(random, 32)), bytes(random, 32), bytes(random, 32), 1);
      case 1 -> new ClusterEvent.ShardsDistributed(random.nextInt());
      case 2 -> new TenantEvent.TenantCreated(random.nextInt());
      case 3 -> new SecretEvent.SecretWritten(random.nextInt(), versions(random));
      case 4 -> new SecretEvent.SecretDeleted(versions(random));
      case 5 -> new SecretEvent.SecretUndeleted(versions(random));
      case 9 -> new LogEvent.StateRootRecorded(random.nextLong(), bytes(random, 32),
          random.nextBoolean()
              ? Optional.empty()
              : Optional
                  .of(new ScrubRange(1 + random.nextInt(6), bytes(random, random.nextInt(65)), 1 + random.nextInt(9))));
      case 6 -> new LogEvent.Checkpointed("\u2014 " + random.nextLong() + "\n");
      case 7 -> new ClusterEvent.FeatureLevelRaised(random.nextInt(1 << 16));
      case 8 ->
        new AuditEvent.AccessDenied("nexus-" + random.nextInt(9), random.nextInt(), random.nextLong(),
            random.nextLong());
      case 16 ->
        new SecretEvent.SecretImported(random.nextInt(), random.nextLong(), random.nextLong(), versions(random));
      case 13 -> new ClusterEvent.Sealed();
      case 14 -> new ClusterEvent.Unsealed(KeySource.of(1 + random.nextInt(2)));
      case 15 -> new ClusterEvent.RecoveryShardsGiven(random.nextInt());
      case 17 -> new ClusterEvent.RootRotationStarted(random.nextInt(), 3, 2, bytes(random, 32),
          List.of(bytes(random, 32), bytes(random, 32), bytes(random, 32)), random.nextBoolean());
      case 18 -> new ClusterEvent.KeysRewrapped(random.nextInt(), versions(random));
      case 19 -> new ClusterEvent.RootRotationClosed(random.nextInt(), random.nextBoolean());
      case 25 -> new ClusterEvent.EpochStarted(random.nextLong(), random.nextLong());
      case 20 -> new TenantEvent.TenantKeyRotated(random.nextInt(), random.nextInt());
      case 21 -> new TenantEvent.PayloadsReencrypted(random.nextInt(), random.nextInt(), random.nextLong(),
          versions(random).stream().map(n -> new PayloadKey(n, PayloadType.VALUE)).toList());
      case 22 -> new TenantEvent.TenantKeyRetired(random.nextInt(), random.nextInt(), random.nextLong());
      case 24 -> new AuditEvent.AccessRecorded("nexus-" + random.nextInt(9), random.nextLong(), random.nextLong(),
          random.nextLong(), bytes(random, 32));
      case 26 -> new AuditEvent.RecordsRemoved(RetentionState.AuditKind.of(1 + random.nextInt(2)), versions(random));
      case 10 -> new PolicyEvent.PolicyWritten();
      case 11 -> new PolicyEvent.PolicyDeleted(random.nextLong());
      case 12 -> new TenantEvent.CipherKeyImported(random.nextInt());
      case 23 -> new TenantEvent.CipherKeyRotated(random.nextInt(), random.nextInt());
      default -> new AuditEvent.AccessDenied("", random.nextInt(), random.nextLong(), random.nextLong());
    };
  }

  private static List<Long> versions(Random random) {
    return random.longs(random.nextInt(5)).boxed().toList();
  }

  private static BlindedName blinded(Random random) {
    return new BlindedName(random.nextLong(), random.nextLong());
  }

  private static byte[] bytes(Random random, int length) {
    byte[] bytes = new byte[length];
    random.nextBytes(bytes);
    return bytes;
  }
}
