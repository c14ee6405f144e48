package io.spike.nexus;

import static org.assertj.core.api.Assertions.assertThat;

import io.spike.api.Routes;
import io.spike.nexus.RandomTenantChanges.Kind;
import io.spike.nexus.RawHttps.Response;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Random;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * After random changes and each of several moves, every caller gets the same responses from both clusters, or the import
 * has named the cause.
 */
@ExtendWith({SharedCluster.class, MovingTenant.SharedDestination.class})
@Tag("faults")
class TenantConvergenceIT {

  private static final int ROUNDS = 6;
  private static final int MAX_ATTEMPTS = 3;
  private static final AtomicInteger TENANTS = new AtomicInteger();

  private final MovingTenant from;
  private final MovingTenant to;
  private final RandomTenantChanges changes = new RandomTenantChanges();
  private List<String> named = List.of();

  @FunctionalInterface
  private interface Probe {
    String sendTo(MovingTenant tenant) throws Exception;
  }

  TenantConvergenceIT(TestCluster source, MovingTenant.Destination destination) {
    from = new MovingTenant(source, "converging-" + TENANTS.incrementAndGet());
    to = new MovingTenant(destination.cluster(), from.name());
  }

  @Test
  void untouchedDestinationConverges() throws Exception {
    moveRepeatedly(1);
  }

  @Test
  void responsesAgreeOrDifferenceIsNamed() throws Exception {
    moveRepeatedly(2);
    assertThat(Stream.of(Kind.values()).filter(kind -> !changes.succeeded.contains(kind))).as("untested changes")
        .isEmpty();
  }

  static LongStream moreSeeds() {
    return LongStream.rangeClosed(3, Long.getLong("spike.move.seeds", 40));
  }

  @ParameterizedTest
  @MethodSource("moreSeeds")
  @Tag("nightly")
  void moreSeedsAgree(long seed) throws Exception {
    moveRepeatedly(seed);
  }

  /** With an odd seed, the destination gets only what must be moved by hand, so nothing may remain after pruning. */
  private void moveRepeatedly(long seed) throws Exception {
    Random random = new Random(seed);
    boolean diverges = seed % 2 == 0;
    for (MovingTenant side : List.of(from, to)) {
      side.admin().ok("/v1/tenants", "{'name':'" + side.name() + "'}");
    }
    for (int round = 0; round < ROUNDS; round++) {
      List<Kind> kinds = new ArrayList<>(List.of(Kind.values()));
      kinds.addAll(Collections.nCopies(8, Kind.PUT));
      kinds.addAll(List.of(Kind.DELETE, Kind.DELETE, Kind.GROUPS, Kind.POLICY, Kind.KEY_ROTATION));
      Collections.shuffle(kinds, random);
      for (Kind kind : kinds.subList(0, kinds.size() * 3 / 4)) {
        long change = random.nextLong();
        for (int attempt = 1; !changes.apply(kind, from, change) && attempt < MAX_ATTEMPTS; attempt++) {
          change = random.nextLong();
        }
        if (kind.isMovedByHand() && (!diverges || random.nextBoolean())) {
          changes.apply(kind, to, change);
        } else if (diverges && round > 0 && random.nextInt(8) == 0) {
          changes.apply(kind, to, random.nextBoolean() ? change : random.nextLong());
        }
      }
      List<byte[]> file = from.exportFor(to);
      if (random.nextBoolean()) {
        List<String> predicted = to.dryRun(file);
        named = to.importFile(file);
        assertThat(named).as("the dry run of round %d", round).isEqualTo(predicted);
        assertResponsesAgree();
      }
      boolean mayDestroy = round == ROUNDS - 1 || random.nextBoolean();
      named = to.prune(file, mayDestroy);
      assertResponsesAgree();
      if (mayDestroy && !diverges) {
        assertThat(named).as("round %d", round).isEmpty();
        assertThat(to.dryRun(file)).isEmpty();
      }
    }
  }

  private void assertResponsesAgree() throws Exception {
    for (String secret : RandomTenantChanges.SECRETS) {
      compareSecret(secret);
    }
    for (String key : RandomTenantChanges.KEYS) {
      compare("transit key " + key, side -> fields(side.vault("GET", "transit/keys/" + key, ""),
          "keys|latest_version|min_encryption_version|min_decryption_version|deletion_allowed"));
    }
    for (Map.Entry<String, String> each : changes.ciphertexts.entrySet()) {
      compare("transit key " + each.getValue(),
          side -> fields(
              side.vault("POST", "transit/decrypt/" + each.getValue(), "{'ciphertext':'" + each.getKey() + "'}"),
              "plaintext"));
    }
    String tenant = "{'name':'" + from.name() + "'}";
    compare("tenant-wide", side -> fields(side.vault("GET", "secret/config", ""), "max_versions|cas_required"));
    compare("^setting max \\w+$", side -> fields(side.admin().ok("/v1/tenants?action=get", tenant), "limits"));
    compare("^(class|label)", side -> fields(side.admin().ok("/v1/tenants?action=get", tenant), "class|labels"));
    compare("of scope", side -> fields(side.admin().ok("/v1/tenants/parts?action=list", tenant), "part|limits"));
    compare("audit retention",
        side -> fields(side.admin().ok(Routes.AUDIT_RETENTION, "{'tenant':'" + from.name() + "'}"), "answers|denials"));
    compare("mount alias kv/", side -> fields(side.pilot().ok(Routes.MOUNTS + "?action=list", "{}"), "path|folder"));
    compare("mount alias kv/|/a/x", side -> fields(side.vault("GET", "kv/data/x", ""), "v"));
    compareLogins();
  }

  private void compareSecret(String secret) throws Exception {
    String path = from.path(secret);
    int newest = Math.max(RandomTenantChanges.newestVersion(from, secret),
        RandomTenantChanges.newestVersion(to, secret));
    for (int version : IntStream.rangeClosed(0, newest).toArray()) {
      compare("secret " + path, side -> fields(side.get(secret, version), "v"));
    }
    compare(path, side -> fields(side.vault("GET", "secret/data/" + secret, ""), "v|version"));
    compare(path + "|tenant-wide", side -> fields(side.vault("GET", "secret/metadata/" + secret, ""),
        "current_version|max_versions|cas_required|custom_metadata|delete_version_after"));
    compare(path, side -> fields(side.pilot().post("/v1/secrets/metadata/read", "{'path':'" + path + "'}"),
        "spiffeId|everySeconds"));
    for (String app : RandomTenantChanges.APPS) {
      compare(path + "|policy " + app, side -> fields(side.get(side.workload(app), secret, 0), "v"));
    }
  }

  private void compareLogins() throws Exception {
    for (String person : RandomTenantChanges.PEOPLE) {
      Map<MovingTenant, AuditCaller> sessions = new HashMap<>();
      compare("issuer sso|block of sso:" + person, side -> {
        Response login = changes.logIn(side, person);
        if (login.status() == 200) {
          sessions.put(side,
              new AuditCaller(side.cluster(), side.cluster().tokenClient(0, VaultCalls.text(login, "token"))));
        }
        return fields(login, "spiffeId");
      });
      for (String secret : sessions.size() == 2 ? RandomTenantChanges.SECRETS : List.<String>of()) {
        compare("policy people|" + from.path(secret),
            side -> fields(side.get(Objects.requireNonNull(sessions.get(side)), secret, 0), "v"));
      }
    }
    String original = changes.secretIds.get(from);
    if (original != null) {
      // The machine keeps its secret ID until it is given one of the destination.
      compare("secret IDs of approle:web",
          side -> fields(side.cluster().tokenClient(0, "").text("POST", "/v1/auth/approle/login",
              "{\"role_id\":\"web\",\"secret_id\":\"" + changes.secretIds.getOrDefault(side, original) + "\"}",
              "X-Vault-Namespace: " + side.name()), "role_name"));
    }
  }

  /** @param causes matches the items that can explain a different response */
  private void compare(String causes, Probe probe) throws Exception {
    if (named.stream().noneMatch(Pattern.compile(causes).asPredicate())) {
      assertThat(probe.sendTo(to)).as("%s, with the differences %s", causes, named).isEqualTo(probe.sendTo(from));
    }
  }

  /** The status and some fields; others, such as positions and the times of deletions, belong to one cluster. */
  private static String fields(Response response, String names) {
    assertThat(response.status()).isLessThan(500);
    return response.status() + " " + Pattern.compile("\"(" + names + ")\":(\\{[^}]*}|[^,}]*)").matcher(response.body())
        .results().map(found -> found.group()).toList();
  }
}
