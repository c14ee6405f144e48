package io.spike.nexus;

import static org.assertj.core.api.Assertions.assertThat;

import io.spike.identity.SpiffeId;
import io.spike.nexus.access.Access;
import io.spike.nexus.access.Authorizer;
import io.spike.nexus.access.Credential;
import io.spike.nexus.access.Operation;
import io.spike.nexus.access.Permissions;
import io.spike.nexus.access.Principal;
import io.spike.nexus.call.Call;
import io.spike.nexus.call.ReadMode;
import io.spike.nexus.call.Result;
import io.spike.nexus.issuer.IssuerRegistry;
import io.spike.nexus.log.LogReader;
import io.spike.nexus.log.LogWriter;
import io.spike.nexus.log.RecordUpdater;
import io.spike.nexus.log.RecordUpdater.Cause;
import io.spike.nexus.log.RecordUpdater.Plan;
import io.spike.nexus.token.Token;
import io.spike.nexus.token.Tokens;
import io.spike.store.EventStore;
import io.spike.store.metadata.EntryLifetime;
import io.spike.store.metadata.RecordKind;
import io.spike.store.metadata.StoredRecord;
import io.spike.store.metadata.TokenExpiry;
import java.time.Duration;
import java.time.InstantSource;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

/** What a node does in place of deduplication and permanent revocations. */
@ExtendWith(SharedCluster.class)
class TemporaryRecordsIT {

  @Test
  void editTakesEffectOnceIfItsProposalIsDeliveredTwice(TestCluster cluster) throws Exception {
    NexusNode node = cluster.node(cluster.follower());
    EventStore store = node.store();
    LogWriter twice = new LogWriter(store, (proposal, deadline) -> node.raft().submit(proposal, deadline)
        .thenComposeAsync(_ -> node.raft().submit(proposal, deadline)), InstantSource.system());
    Authorizer authorizer = new Authorizer(cluster.roles, (_, _, _) -> Optional.empty(), _ -> Optional.empty());
    Access access = new Access(authorizer.principal(SpiffeId.parse(TestCluster.SUPERUSER)), Operation.TOKEN_CHANGE, "");
    Call call = new Call(new Permissions(authorizer, access, ""), "twice", ReadMode.DEFAULT, Call.deadlineFromNow());

    Result<Long> result = new RecordUpdater(store, twice).update(Cause.sideEffect(call), () -> {
      StoredRecord<TokenExpiry> counter = store.metadata().read(0, RecordKind.TOKEN, "twice");
      long next = counter.value().map(TokenExpiry::expiresAt).orElse(0L) + 1;
      return new Plan<>(next, List.of(counter.replace(new TokenExpiry(next), "", EntryLifetime.UNTIL_REPLACED)),
          RecordUpdater.authorizedBy(call, 0));
    });

    assertThat(result.value()).isOne();
    assertThat(store.log().requireEntry(result.position().sequence()).header().isTemporary()).isTrue();
  }

  @Test
  void nodeWithSlowClockRejectsTokenWhoseRevocationMayBeGone(TestCluster cluster) throws Exception {
    new AuditCaller(cluster, TestCluster.SUPERUSER).put("temporary/clock", "{}");
    NexusNode node = cluster.node(cluster.follower());
    InstantSource slow = InstantSource.offset(InstantSource.system(), Duration.ofMinutes(-10));
    Tokens tokens = new Tokens(node.store(),
        new LogReader(node.store(), node.raft()::confirmRead, InstantSource.system()),
        new LogWriter(node.store(), node.raft()::submit, slow), new IssuerRegistry(node.store(), cluster.roles, slow),
        slow, Duration.ofHours(1));
    Credential caller = Principal.of(cluster.roles, SpiffeId.parse(TestCluster.OUTSIDER)).credential();

    for (int minutes : List.of(5, 20)) {
      String token = tokens.issue(caller,
          new Tokens.Lifetime(Token.Type.SERVICE, Duration.ofMinutes(minutes).toNanos(), 0), Token.UNLIMITED).text();
      assertThat(tokens.find(token).isPresent()).as("a TTL of %d minutes", minutes).isEqualTo(minutes > 10);
    }
  }
}
