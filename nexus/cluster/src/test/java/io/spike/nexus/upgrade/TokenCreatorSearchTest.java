package io.spike.nexus.upgrade;

import static org.assertj.core.api.Assertions.assertThat;

import io.spike.store.EventStore;
import io.spike.store.audit.AccessRecord;
import io.spike.store.cluster.ClusterProposals;
import io.spike.store.cluster.FeatureLevel;
import io.spike.store.crypto.Crypto;
import io.spike.store.crypto.RootKey;
import io.spike.store.crypto.SecretBytes;
import io.spike.store.index.AuditIndex;
import io.spike.store.log.BatchFrame;
import io.spike.store.log.Replica.RaftPosition;
import io.spike.store.proposal.Caller;
import io.spike.store.proposal.Mutation;
import io.spike.store.proposal.Outcome;
import io.spike.store.tenant.TenantEvent;
import io.spike.store.tenant.TenantMutation;
import io.spike.store.tenant.TenantSetting;
import io.spike.store.tenant.TenantSettings;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The search on a real store and index, with pages of one record and one page per call. */
class TokenCreatorSearchTest {

  private static final Caller NODE = new Caller("spiffe://spike.ist/spike/nexus", "", "");

  private final EventStore store;
  private final AuditIndex index;
  private final TokenCreatorSearch search;
  private final Map<Integer, Long> recordNumbers = new HashMap<>();
  private long clock = 1_800_000_000_000_000_000L;

  TokenCreatorSearchTest(@TempDir Path directory) throws IOException {
    store = EventStore.open(directory.resolve("store"));
    try (SecretBytes key = Crypto.randomKey(); RootKey root = new RootKey(key.duplicate(), Crypto.random(16), 1)) {
      apply(ClusterProposals.initialize(root, 1, List.of(Crypto.random(32)), Crypto.random(32),
          FeatureLevel.TOKEN_ANCESTRY - 1, NODE));
      store.sealManager().unseal(key.duplicate());
    }
    apply(store.controlProposals().recordShardsDistributed(NODE, 1));
    index = store.auditIndex(directory.resolve("audit"));
    search = new TokenCreatorSearch(index, 1, Duration.ZERO);
  }

  @AfterEach
  void close() {
    store.close();
    index.close();
  }

  @Test
  void laterCallsFindOldestAndNewestCreators() throws IOException {
    recordCreation(0, "approle:old");
    for (int i = 0; i < 5; i++) {
      recordCreation(0, "approle:busy");
    }
    assertThat(advance().obstacleIn(0)).get().asString().contains("not finished");

    recordCreation(0, "approle:new");

    assertThat(logins(finish())).containsExactlyInAnyOrder("approle:old", "approle:busy", "approle:new");
    assertThat(advance().obstacleIn(0)).as("a complete search stays complete").isEmpty();
  }

  @Test
  void sealedTenantIsSearchedOnceUnsealedAndDoesNotAffectSystem() throws IOException {
    write(new TenantMutation.CreateTenant("acme"));
    int acme = store.tenants().number("acme").orElseThrow();
    recordCreation(acme, "tenants/acme/approle:ci");
    setSealed(acme, 1);
    assertThat(finish().obstacleIn(acme)).isPresent();

    setSealed(acme, 0);

    TokenCreatorSearch.Found found = finish();
    assertThat(found.obstacleIn(acme)).isEmpty();
    assertThat(logins(found)).containsExactly("tenants/acme/approle:ci");
  }

  @Test
  void searchStartsAgainAfterRebuildOfIndex() throws IOException {
    recordCreation(0, "approle:first");
    recordCreation(0, "approle:second");
    finish();

    index.rebuild(store.state());

    assertThat(advance().obstacleIn(0)).isPresent();
    assertThat(logins(finish())).hasSize(2);
  }

  private TokenCreatorSearch.Found finish() {
    return Stream.generate(this::advance).limit(50).filter(found -> found.obstacleIn(0).isEmpty()).findFirst()
        .orElseThrow();
  }

  private TokenCreatorSearch.Found advance() {
    long last = store.state().sequence();
    if (index.position() < last) {
      index.apply(store.log().readEntries(index.position() + 1, last, Integer.MAX_VALUE));
    }
    return search.advance(last, store.state().tenants().keySet());
  }

  private static List<String> logins(TokenCreatorSearch.Found found) {
    return found.creators().stream().map(creator -> creator.login().toString()).toList();
  }

  private void recordCreation(int tenant, String login) throws IOException {
    apply(store.accessRecords().buildProposal(tenant, NODE, "nexus-1", 1, recordNumbers.merge(tenant, 1L, Long::sum),
        List.of(new AccessRecord("spiffe://spike.ist/ci", "login", "login", "", "", "r" + clock, clock, "", 0, 1, clock,
            "", login).encode())));
  }

  private void setSealed(int tenant, int value) throws IOException {
    write(Mutation.of("acme", new TenantEvent.TenantChanged(tenant, TenantSettings.of(TenantSetting.SEALED, value))));
  }

  private void write(Mutation mutation) throws IOException {
    apply(store.requestProposals().encrypt(0, NODE, "r" + clock, clock + 1_000_000_000, store.state(),
        List.of(mutation)));
  }

  private void apply(byte[] proposal) throws IOException {
    byte[] response = store.replica().apply(new RaftPosition(1, store.replica().appliedPosition().index() + 1),
        BatchFrame.encode(clock, List.of(proposal)));
    assertThat(Outcome.decode(BatchFrame.decodeOutcomes(response).getFirst())).isInstanceOf(Outcome.Accepted.class);
    clock += Duration.ofHours(1).toNanos();
  }
}
