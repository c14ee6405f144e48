package io.spike.nexus;

import static org.assertj.core.api.Assertions.assertThat;

import io.spike.api.endpoint.AuthEndpoints;
import io.spike.identity.SpiffeId;
import io.spike.nexus.access.Credential;
import io.spike.nexus.access.IssuerScopedName;
import io.spike.nexus.issuer.IssuerRegistry;
import io.spike.nexus.log.LogReader;
import io.spike.nexus.log.LogWriter;
import io.spike.nexus.token.Token;
import io.spike.nexus.token.Tokens;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A cutoff separates tokens by the order of the log, whatever the clock of the node that issues them says. */
@ExtendWith(SharedCluster.class)
class TokenCutoffClockIT {

  private static final Tokens.Lifetime LIFETIME = new Tokens.Lifetime(Token.Type.SERVICE, 0, 0);

  private final TestCluster cluster;
  private final AuditCaller admin;

  TokenCutoffClockIT(TestCluster cluster) {
    this.cluster = cluster;
    admin = new AuditCaller(cluster, cluster.client(cluster.leader(), TestCluster.SUPERUSER));
  }

  private Tokens followerWith(InstantSource clock) {
    NexusNode node = cluster.node(cluster.follower());
    return new Tokens(node.store(), new LogReader(node.store(), node.raft()::confirmRead, InstantSource.system()),
        new LogWriter(node.store(), node.raft()::submit, clock), new IssuerRegistry(node.store(), cluster.roles, clock),
        clock, Duration.ofHours(1));
  }

  private Instant revoke(String who) throws Exception {
    return PeopleFixture.call(admin, AuthEndpoints.REVOKE_TOKENS, who).revokedUntil();
  }

  private boolean isValid(Tokens.IssuedToken token) throws Exception {
    return cluster.tokenClient(cluster.leader(), token.text()).get(AuthEndpoints.WHOAMI.target()).status() == 200;
  }

  @ParameterizedTest
  @ValueSource(ints = {-20, 20})
  void skewedNodeIssuesTokensOnBothSidesOfCutoff(int minutes) throws Exception {
    Tokens tokens = followerWith(InstantSource.offset(InstantSource.system(), Duration.ofMinutes(minutes)));
    Credential caller = Credential.certificate(SpiffeId.parse(TestCluster.OUTSIDER + "/skew" + minutes));
    Tokens.IssuedToken before = tokens.issueToSvid(caller, LIFETIME);
    assertThat(isValid(before)).isTrue();

    revoke("{'spiffeId':'" + caller.id() + "'}");

    assertThat(isValid(tokens.issueToSvid(caller, LIFETIME))).isTrue();
    assertThat(isValid(before)).isFalse();
  }

  @Test
  void revocationAfterCheckOfParentEndsChild() throws Exception {
    Credential caller = Credential.certificate(SpiffeId.parse(TestCluster.OUTSIDER + "/late-child"));
    Tokens plain = followerWith(InstantSource.system());
    String parent = plain.issueToSvid(caller, LIFETIME).text();
    // The first reading checks the parent's expiry; the second follows all checks.
    AtomicInteger readings = new AtomicInteger();
    Tokens interrupted = followerWith(() -> readings.incrementAndGet() != 2 ? Instant.now() : run(() -> {
      revoke("{'spiffeId':'" + caller.id() + "'}");
      plain.catchUp();
      return Instant.now();
    }));

    assertThat(isValid(interrupted.createChild(caller, Optional.of(parent), LIFETIME, false).orElseThrow())).isFalse();
  }

  private static Instant run(Callable<Instant> step) {
    try {
      return step.call();
    } catch (Exception e) {
      throw new IllegalStateException(e);
    }
  }

  @Test
  void lookupsReturnTimeOfRevocation() throws Exception {
    new PeopleFixture(cluster, "cutoff-time").trust("cutoff-time");
    Tokens tokens = followerWith(InstantSource.system());
    SpiffeId id = SpiffeId.parse(TestCluster.OUTSIDER + "/cutoff-time");
    IssuerScopedName login = new IssuerScopedName("cutoff-time", "cutoff-time", "Ann");
    assertThat(tokens.revokedUntil(id)).isEmpty();
    assertThat(tokens.revokedUntil(login)).isEmpty();

    Instant start = Instant.now();
    Instant ofId = revoke("{'spiffeId':'" + id + "'}");
    Instant ofLogin = revoke("{'tenant':'cutoff-time','issuer':'cutoff-time','subject':'ann'}");
    tokens.catchUp();
    assertThat(ofId).isBetween(start, ofLogin);
    assertThat(tokens.revokedUntil(id)).contains(ofId);
    assertThat(tokens.revokedUntil(login)).contains(ofLogin);
    assertThat(tokens.revokedUntil(new IssuerScopedName("", "cutoff-time", "ann"))).isEmpty();

    admin.tenant("seal", "cutoff-time");
    try {
      tokens.catchUp();
      assertThat(tokens.revokedUntil(login)).isEmpty();
    } finally {
      // Its pending audit records would keep other tests waiting.
      admin.tenant("unseal", "cutoff-time");
    }
  }
}
