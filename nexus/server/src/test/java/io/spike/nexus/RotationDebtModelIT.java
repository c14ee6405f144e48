package io.spike.nexus;

import static org.assertj.core.api.Assertions.assertThat;

import io.spike.api.AuditGap;
import io.spike.api.SecretUsesAnswer;
import java.util.Collection;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Compares rotation debt with a model after every step of a random history. */
@ExtendWith(SharedCluster.class)
@Tag("slow")
class RotationDebtModelIT {

  private static final List<String> SECRETS = List.of("a", "b", "c", "d");
  private static final List<String> WORKLOADS = List.of("ann", "bob");
  private static final List<String> KEYS = List.of("password", "token");

  private record Grant(String workload, String secret) {}

  /** {@code step} identifies the version. All have the same port, which must not link them. */
  private record Version(int step, Map<String, String> values) {
    String json() {
      return KEYS.stream().map(key -> "'" + key + "':'" + values.get(key) + "'")
          .collect(Collectors.joining(",", "{", ",'port':'5432'}"));
    }
  }

  private record Knowledge(Grant through, Version version) {}

  private final TestCluster cluster;
  private final Map<String, Version> current = new HashMap<>();
  private final Set<Grant> grants = new HashSet<>();
  private final Set<Knowledge> knowledge = new HashSet<>();
  private final Set<String> withPublicToken = new HashSet<>();
  private final Map<String, AuditCaller> callers = new HashMap<>();

  RotationDebtModelIT(TestCluster cluster) {
    this.cluster = cluster;
  }

  @Test
  void debtMatchesModel() throws Exception {
    run(Long.getLong("spike.seed", 1), 100);
  }

  @Tag("nightly")
  @ParameterizedTest
  @ValueSource(longs = {101, 102, 103, 104, 105})
  void debtMatchesModelOverLongHistories(long seed) throws Exception {
    run(seed, 300);
  }

  private void run(long seed, int steps) throws Exception {
    ExposureTenant tenant = ExposureTenant.create(cluster, "debt-model-" + seed);
    Random random = new Random(seed);
    for (int step = 0; step < steps; step++) {
      act(tenant, random, step);
      Set<String> expected = expectedDebt(tenant);
      SecretUsesAnswer debt = tenant.pilot().uses("{}");
      assertThat(rows(debt)).as("seed %d, step %d", seed, step).isEqualTo(expected);
      assertThat(debt.gaps()).isEmpty();
      String one = tenant.path(SECRETS.get(step % SECRETS.size()));
      assertThat(rows(tenant.pilot().uses("{'within':['" + one + "']}"))).as("%s: seed %d, step %d", one, seed, step)
          .isEqualTo(expected.stream().filter(row -> row.endsWith(" " + one)).collect(Collectors.toSet()));
      SecretUsesAnswer audited = tenant.auditor().uses("{}");
      // These values have no text around them, so that gap excuses no missing row.
      boolean isComplete = audited.gaps().stream().allMatch(gap -> gap.reason().equals(AuditGap.TEXT_NOT_SEARCHED));
      assertThat(isComplete ? expected.equals(rows(audited)) : expected.containsAll(rows(audited)))
          .as("an auditor gets the same rows, or fewer and a gap: seed %d, step %d", seed, step).isTrue();
    }
  }

  private static Set<String> rows(SecretUsesAnswer debt) {
    return debt.uses().stream().map(use -> use.actor() + " " + use.path()).collect(Collectors.toSet());
  }

  private void act(ExposureTenant tenant, Random random, int step) throws Exception {
    String secret = pick(random, SECRETS);
    String other = pick(random, SECRETS.stream().filter(each -> !each.equals(secret)).toList());
    Grant grant = new Grant(pick(random, WORKLOADS), secret);
    AuditCaller workload = callers.computeIfAbsent(grant.workload, tenant::workload);
    Version old = current.get(secret);
    int action = random.nextInt(10);
    if (old == null || action < 2) {
      // The range of values drifts, so that some repeat and old ones fall out of use.
      Version written = new Version(step,
          Map.of("password", "v" + (step / 2 + random.nextInt(8)), "token", "v" + (step / 2 + random.nextInt(8))));
      boolean isByWorkload = grants.contains(grant) && random.nextBoolean();
      (isByWorkload ? workload : tenant.pilot()).put(tenant.path(secret), written.json());
      current.put(secret, written);
      if (isByWorkload) {
        knowledge.add(new Knowledge(grant, written));
      }
    } else if (action < 7 && grants.remove(grant)) {
      tenant.revoke(grant.workload, secret);
    } else if (action < 7) {
      grants.add(grant);
      tenant.grant(grant.workload, secret);
      tenant.read(workload, secret);
      knowledge.add(new Knowledge(grant, old));
    } else if (action < 9) {
      tenant.move(secret, other, old.json());
      current.remove(secret);
      current.put(other, new Version(step, old.values));
    } else {
      boolean isSecret = !withPublicToken.add(secret) && withPublicToken.remove(secret);
      assertThat(tenant.mark(tenant.pilot(), secret, "token", isSecret)).isEqualTo(200);
    }
  }

  private Set<String> expectedDebt(ExposureTenant tenant) {
    Set<String> debt = new HashSet<>();
    for (Knowledge known : knowledge) {
      String source = known.through.secret;
      boolean hasLostSource = !grants.contains(known.through) || !current.containsKey(source);
      current.forEach((secret, version) -> {
        Collection<String> values = secret.equals(source)
            ? known.version.values.values()
            : secretValues(source, known.version);
        if (hasLostSource && !grants.contains(new Grant(known.through.workload, secret))
            && !Collections.disjoint(values, secretValues(secret, version))) {
          debt.add(tenant.id(known.through.workload) + " " + tenant.path(secret));
        }
      });
    }
    return debt;
  }

  private List<String> secretValues(String secret, Version version) {
    return KEYS.stream().filter(key -> !key.equals("token") || !withPublicToken.contains(secret))
        .map(version.values::get)
        .toList();
  }

  private static String pick(Random random, List<String> choices) {
    return choices.get(random.nextInt(choices.size()));
  }
}
