package io.spike.nexus;

import static org.assertj.core.api.Assertions.assertThat;

import io.spike.api.Routes;
import io.spike.store.metadata.RecordKind;
import java.nio.file.Path;
import java.time.Instant;
import java.util.Date;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;

/** Blocks at an issuer whose subject claim is an address, which people can change. */
@ExtendWith(SharedCluster.class)
class RenamedLoginIT {

  private static final String GROUPS = ",'groupsClaim':'groups'";

  private record Provider(TestCluster cluster, String name, TestIssuer signer) {

    AuditCaller admin() {
      return new AuditCaller(cluster, TestCluster.SUPERUSER);
    }

    String trust(String subjectClaim, String roleFields) throws Exception {
      return admin().ok(Routes.ISSUERS,
          signer.definition("", name, "{'name':'default','spiffeId':'/" + name + "/{sub}'" + roleFields + "}")
              .replace("\"roles\"", "'subjectClaim':'" + subjectClaim + "','roles'"))
          .body();
    }

    RawHttps.Response logIn(String sub, String address) throws Exception {
      return TestIssuer.login(cluster.tokenClient(0, ""), "", name, "",
          signer.sign(TestIssuer.claims(sub).issueTime(Date.from(Instant.now())).claim("email", address).claim("actor",
              address)));
    }

    boolean isValid(RawHttps.Response login) throws Exception {
      return login.status() == 200
          && cluster.tokenClient(0, VaultCalls.text(login, "token")).get(Routes.WHOAMI).status() == 200;
    }

    String change(String action, String subject) throws Exception {
      return admin().ok(Routes.ISSUERS + "?action=" + action, "{'issuer':'" + name + "','subject':'" + subject + "'}")
          .body();
    }
  }

  @Test
  void blockCoversEarlierAndLaterAddresses(TestCluster cluster) throws Exception {
    Provider sso = new Provider(cluster, "renamed", new TestIssuer());
    sso.trust("email", "");
    RawHttps.Response earlier = sso.logIn("u1", "old@x");
    assertThat(sso.isValid(earlier)).isTrue();
    sso.logIn("u1", "Ann@x");
    String blocked = sso.change("block", "ann@x");

    assertThat(sso.logIn("u1", "new@x").status()).isEqualTo(401);
    assertThat(sso.isValid(earlier)).isFalse();
    assertThat(blocked).contains("old@x").doesNotContain("warnings");
    assertThat(sso.isValid(sso.logIn("U1", "bob@x"))).isTrue();
    assertThat(sso.trust("email", "")).contains("\"blocks\":[{\"subject\":\"ann@x\"},{\"subject\":\"old@x\"}]");

    assertThat(sso.change("unblock", "ann@x")).contains("old@x");
    assertThat(sso.logIn("u1", "ann@x").status()).isEqualTo(401);
    assertThat(sso.change("unblock", "old@x")).isEqualTo("{}");
    assertThat(sso.isValid(sso.logIn("u1", "new@x"))).isTrue();
    assertThat(sso.isValid(earlier)).isFalse();
  }

  @Test
  void blockCoversConcurrentLogins(TestCluster cluster) throws Exception {
    Provider sso = new Provider(cluster, "renamed-race", new TestIssuer());
    sso.trust("email", "");
    sso.logIn("u1", "ann@x");
    try (ExecutorService threads = Executors.newVirtualThreadPerTaskExecutor()) {
      var logins = IntStream.range(0, 12).mapToObj(i -> threads.submit(() -> sso.logIn("u1", i + "@x"))).toList();
      sso.change("block", "ann@x");
      for (var login : logins) {
        assertThat(login.get().status()).isIn(200, 401);
        assertThat(sso.isValid(login.get())).isFalse();
      }
    }
  }

  @Test
  void jobsThatShareSubAreNotLinked(TestCluster cluster) throws Exception {
    Provider ci = new Provider(cluster, "renamed-jobs", new TestIssuer());
    ci.trust("actor", "");
    ci.logIn("repository", "ann");
    assertThat(ci.change("block", "ann")).contains("another 'actor'");
    assertThat(ci.isValid(ci.logIn("repository", "bob"))).isTrue();
  }

  @Test
  void changingSubjectClaimRevokesTokens(TestCluster cluster) throws Exception {
    Provider sso = new Provider(cluster, "renamed-claim", new TestIssuer());
    sso.trust("", "");
    RawHttps.Response login = sso.logIn("u1", "ann@x");
    sso.trust("/sub", "");
    assertThat(sso.isValid(login)).isTrue();
    sso.trust("email", "");
    assertThat(sso.isValid(login)).isFalse();
  }

  @Test
  @Tag("faults")
  void blockOfLoginFromLevelFiveReportsItsLimit(@TempDir Path data) throws Exception {
    try (TestCluster cluster = TestCluster.atFeatureLevel(data, 1, 5)) {
      Provider sso = new Provider(cluster, "sso", new TestIssuer());
      sso.trust("email", GROUPS);
      RawHttps.Response login = sso.logIn("u1", "ann@x");
      Provider periodic = new Provider(cluster, "periodic", new TestIssuer());
      periodic.trust("email", ",'tokenType':'periodic'");
      RawHttps.Response unlinked = periodic.logIn("u2", "old@x");
      cluster.clearRecords(RecordKind.ACCOUNT_SUBJECTS);
      cluster.clearRecords(RecordKind.SUBJECT_ACCOUNTS);
      cluster.upgrade(0, true);

      assertThat(sso.isValid(login)).isTrue();
      assertThat(sso.change("block", "ann@x")).contains("another 'email'", "feature level 6");
      assertThat(sso.isValid(login)).isFalse();
      assertThat(sso.logIn("u1", "new@x").status()).as("known from her groups").isEqualTo(401);
      assertThat(sso.trust("email", GROUPS)).contains("block-without-account");

      periodic.logIn("u2", "bob@x");
      assertThat(periodic.change("block", "bob@x")).contains("before the upgrade", "recreate");
      assertThat(periodic.isValid(unlinked)).isTrue();
    }
  }
}
