package io.spike.cli;

import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.spike.client.SpikeClient;
import io.spike.client.SpikeException;
import io.spike.testkit.InProcessCluster;
import java.nio.file.Path;
import java.util.List;
import org.assertj.core.api.SoftAssertions;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Brings a real node into the situations that tests stub with {@link FakeNexus}, and expects the messages that those tests
 * expect. A stub proves only that a command prints a response, not that a node ever sends it.
 */
class FakeNexusContractIT {

  private final RealNexus nexus;
  private final Shell shell;
  private final SoftAssertions softly = new SoftAssertions();

  FakeNexusContractIT(@TempDir Path data) throws Exception {
    nexus = new RealNexus(data);
    shell = nexus.shell();
    shell.directory = data;
  }

  @AfterEach
  void stop() {
    nexus.close();
    softly.assertAll();
  }

  /** Each line has a command and then, after bars, its exit code and the texts that it must print. */
  private void expect(String script) {
    script.lines().forEach(line -> {
      List<String> cells = List.of(line.split(" \\| ", -1));
      Shell.Result result = shell.run(cells.getFirst());
      softly.assertThat(result.exitCode()).as("%s: %s", line, result)
          .isEqualTo(cells.size() > 1 ? Integer.parseInt(cells.get(1)) : 0);
      cells.stream().skip(2).forEach(text -> softly.assertThat(result.out() + result.err()).as(line).contains(text));
    });
  }

  private String position() {
    nexus.admin.list();
    return String.valueOf(nexus.admin.position());
  }

  @Test
  void secrets() {
    expect("secret put a host=h user=u k=v");
    expect("""
        secret put a k=v | 0 | version 2 drops these keys of the previous version: host, user
        secret put a/ k=v | 1 | remove the extra slash
        secret get /a | 4 | did you mean 'a'?
        secret patch a --remove pasword | 4 | the key to remove does not exist
        secret patch a --remove k j=v
        secret put a k=v --cas 9 | 5 | Check-and-set failed: the current version is 3
        secret delete a --cas 9 | 5 | the current version is 3
        secret undelete a -v 1 --cas 9 | 5 | the current version is 3
        secret destroy a --all --cas 9 | 5 | the current version is 3
        secret delete a | 0 | the secret now has no current version
        secret copy a b --dry-run | 4 | a has no current version
        secret rollback a -v 3 | 4 | Version 3 of a does not exist or is not readable
        secret rollback a -v 2
        secret get --paths a c | 4 | Resource not found: c
        secret metadata put b --cas-required true
        secret copy a b | 5 | b (metadata only)
        secret put b k=v --label a=b | 1 | check-and-set
        secret copy a c
        secret copy a c | 0 | already identical
        secret move a d | 0 | earlier versions are not moved
        secret destroy a --all | 0 | the secret now has no current version
        secret get a --as-of %s | 5 | The requested data is no longer available
        secret put bound k=w --type workload --spiffe-id spiffe://a/b
        secret copy bound e --no-metadata | 1 | would let other workloads read
        secret copy c bound --overwrite | 1 | bound is bound to spiffe://a/b
        secret put old k=v --expiration-date 2001-01-01 | 0 | outside its validity period
        secret metadata get old | 0 | State:   expired
        secret put early k=v --not-before 2999-01-01
        secret metadata get early | 0 | State:   not yet valid
        secret rotation set c --key k
        secret rotation list | 0 | ok
        """.formatted(position()));
  }

  @Test
  void policiesAndAuditReports() {
    String create = "policy create --name p1 --spiffeid-pattern ^spiffe://spike.ist/app$ --path-pattern ^tenants/db/.*$ --permissions read";
    String start = position();
    expect("""
        secret put tenants/db/a password=1 user=u
        audit recording db strict
        %1$s | 0 | unescaped-dot
        %1$s | 5 | Policy 'p1' already exists
        """.formatted(create));
    try (SpikeClient app = nexus.client("app")) {
      app.readJson("tenants/db/a", 0).close();
      assertThatThrownBy(() -> app.with(app.options().withRequestId("denied")).get("other"))
          .isInstanceOf(SpikeException.class);
    }
    InProcessCluster.await("the denial is recorded", () -> shell.run("why denied").exitCode() == 0);
    expect("""
        why denied | 0 | spiffe://spike.ist/app | p1
        why x | 4 | No denial with the reference 'x' was found
        why spiffe://spike.ist/app tenants/db/a | 0 | policy p1 version 1
        why spiffe://spike.ist/app other | 3 | no policy allows read | p1
        policy simulate --without p1 | 10 | spiffe://spike.ist/app | secret get
        policy delete p1 --yes
        policy history p1 | 0 | deleted
        policy history p2 | 4
        policy get p1 --version 1 | 0 | ^tenants/db/.*$
        secret patch tenants/db/a password=2
        audit rotation-debt | 0 | not listed: at least 1 secret that shares only ordinary settings
        audit rotation-debt --all-keys | 0 | still in version 2: user
        incident open spiffe://spike.ist/app --dry-run --all-keys | 0 | still in version 2: user
        incident open spiffe://a/b --dry-run | 9 | identity_unknown
        audit who-read tenants/db/a | 0 | policy p1 version 1
        audit query --tenant nosuch | 4 | Tenant 'nosuch' does not exist
        audit diff --from %1$s | 0 | tenants/db/a | p1
        audit prove %1$s
        audit storage set --size-limit 2MiB --yes | 0 | MiB
        audit query --kind SecretWritten | 0 | SecretWritten
        """.formatted(start));
  }

  @Test
  void tenants() {
    expect("""
        tenant create acme --limit secrets=1
        secret put tenants/acme/a k=1
        """);
    expect("""
        secret put tenants/acme/b k=1 | 7 | the limit is 1 and current usage is 1
        secret put tenants/acme/a k=2
        tenant restore acme --as-of %1$s --yes | 0 | tenants/acme/a
        tenant restore tenants/acme/team-a --as-of %1$s | 4 | No secrets found in tenants/acme/team-a/
        tenant update acme --part team-a --limit secrets=1
        tenant usage acme --parts | 0 | team-a
        audit recording acme strict
        tenant export acme --for %2$s -o acme.tenant
        incident open spiffe://spike.ist/spike/pilot/role/superuser --dry-run --all-keys | 0 | exported
        tenant suspend acme | 0 | suspended
        secret get tenants/acme/a | 6 | The tenant is unavailable | suspended
        tenant resume acme
        tenant seal acme --yes | 0 | sealed
        audit query --count | 9 | incomplete: | sealed
        audit rotation-debt | 9 | incomplete: | sealed
        secret rotation list --check | 9 | acme
        tenant unseal acme
        tenant hold-key acme --shards 3 --threshold 2 | 1 | these shards are not valid
        """.formatted(position(), nexus.admin.tenants().importKey()));
  }

  @Test
  void operationsAndLogins() {
    expect("""
        status | 0 | nexus-1
        cipher encrypt --plaintext c3Bpa2U=
        cipher decrypt --version 49 --nonce YWJjZGVmZ2hpamts --ciphertext QUJD | 1
        operator rotate cipher
        operator members add nexus-4 --wait 0 | 5 | nexus-4
        operator backup save spike.backup
        operator recover --dir shards | 3
        auth issuer create machines --approle
        auth role put machines web --spiffe-id /web
        auth secret-id create machines web --uses 1
        auth secret-id list machines web | 0 | superuser
        operator seal --yes
        secret list --timeout 300ms | 6 | sealed
        operator unseal
        """);
  }
}
