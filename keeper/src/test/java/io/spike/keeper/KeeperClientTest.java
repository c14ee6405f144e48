package io.spike.keeper;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.InstanceOfAssertFactories.type;

import io.spike.identity.SpiffeId;
import io.spike.keeper.KeeperException.Kind;
import java.io.IOException;
import java.net.URI;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

class KeeperClientTest {

  private KeeperFixture fixture;

  @BeforeEach
  void start() {
    fixture = new KeeperFixture();
  }

  @AfterEach
  void stop() throws Exception {
    fixture.close();
  }

  @Test
  void contributedShardCanBeReadBack() throws Exception {
    var client = fixture.client(fixture.nexus(), KeeperFixture.addresses(fixture.keepers(2)));
    try (var shard = KeeperFixture.filled(9)) {
      assertThat(client.fetchShard(2)).isEmpty();
      client.contribute(2, shard, false);
      assertThat(client.fetchShard(1)).isEmpty();
      try (var back = client.fetchShard(2).orElseThrow()) {
        assertThat(shard.use(back::matches)).isTrue();
      }
    }
  }

  @Test
  @Tag("slow")
  void callsSucceedDuringAuthorityRotation() throws Exception {
    var source = fixture.nexus();
    var client = fixture.client(source, KeeperFixture.addresses(fixture.keepers(1)));
    for (int round = 1; round <= 10; round++) {
      fixture.authority.rotateAuthority();
      client.contribute(1, KeeperFixture.filled(round), false);
    }
    assertThat(source.current().generation()).isGreaterThan(10);
  }

  @Test
  void keeperReportsOnCertificatesOnlyToNexus() throws Exception {
    var addresses = KeeperFixture.addresses(fixture.keepers(1));
    var bootstrap = fixture.client(fixture.bootstrap(), addresses);
    bootstrap.contribute(1, KeeperFixture.filled(1), false);
    assertThat(bootstrap.reportsCertificates(1)).isFalse();

    var nexus = fixture.client(fixture.nexus(), addresses);
    nexus.fetchStates();
    assertThat(nexus.reportsCertificates(1)).isTrue();
    assertThat(nexus.certificateWarning(1)).isEmpty();
  }

  @Test
  void closeUnregistersItsCertificateRotationListener() {
    try (var source = fixture.authority.svidSource(SpiffeId.parse("spiffe://spike.ist/spike/nexus"))) {
      var client = new KeeperClient(source, fixture.roles, List.of(URI.create("https://127.0.0.1:1")));
      source.rotate();
      assertThat(source.listeners()).isEqualTo(1);
      client.close();
      assertThat(source.listeners()).isZero();
    }
  }

  @Test
  void rejectsServerWithoutKeeperIdentity() throws Exception {
    var impostor = fixture
        .manage(KeeperServer.start(KeeperFixture.loopback(0), null, fixture.identity("/spike/nexus/x"), fixture.roles,
            fixture.audit()));
    var client = fixture.client(fixture.nexus(), List.of(KeeperFixture.address(impostor)));
    assertFails(Kind.UNREACHABLE, () -> client.contribute(1, KeeperFixture.filled(1), false));
    assertThat(impostor.state().wire()).isEqualTo("empty");
  }

  @Test
  void failuresReportKindAndAddress() throws Exception {
    var addresses = List.of(KeeperFixture.address(fixture.keeper()), KeeperFixture.unusedAddress());
    var bootstrap = fixture.client(fixture.bootstrap(), addresses);
    bootstrap.contribute(1, KeeperFixture.filled(1), false);
    assertFails(Kind.HOLDS_ANOTHER, () -> bootstrap.contribute(1, KeeperFixture.filled(2), false));
    assertFails(Kind.REFUSED, () -> bootstrap.fetchShard(1));
    assertFails(Kind.UNREACHABLE, () -> bootstrap.contribute(2, KeeperFixture.filled(1), false));
    var pilot = fixture.client(fixture.identity("/spike/pilot/role/superuser"), addresses);
    assertFails(Kind.UNREACHABLE, () -> pilot.fetchShard(1));
  }

  @Test
  void rejectsInvalidKeeperAddresses() {
    var source = fixture.authority.svidSource(SpiffeId.parse("spiffe://spike.ist/spike/nexus"));
    fixture.manage(source);
    for (var bad : List.of(List.<URI>of(), List.of(URI.create("http://a")), List.of(URI.create("a:1")),
        List.of(URI.create("https://a"), URI.create("https://a")))) {
      assertThatIllegalArgumentException().isThrownBy(() -> new KeeperClient(source, fixture.roles, bad));
    }
  }

  private static void assertFails(Kind kind, org.assertj.core.api.ThrowableAssert.ThrowingCallable call) {
    assertThatThrownBy(call).isInstanceOf(IOException.class).asInstanceOf(type(KeeperException.class))
        .satisfies(failure -> {
          assertThat(failure.kind()).isEqualTo(kind);
          assertThat(failure).hasMessageContaining("at https://127.0.0.1:");
        });
  }
}
