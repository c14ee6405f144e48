package io.spike.nexus;

import static org.assertj.core.api.Assertions.assertThat;

import io.spike.api.Limits;
import io.spike.api.Routes;
import io.spike.api.SecretDetails;
import io.spike.api.endpoint.SecretEndpoints;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

/** Requests that are large, or that cause much work. */
@ExtendWith(SharedCluster.class)
@Tag("slow")
class LargeRequestsIT {

  private static final int PATCHES = 8;

  private final AuditCaller admin;

  LargeRequestsIT(TestCluster cluster) {
    admin = new AuditCaller(cluster, TestCluster.SUPERUSER);
  }

  @Test
  void patchesOfLargeSecretTakeTurns() throws Exception {
    admin.put("large/patched", IntStream.range(0, 300).mapToObj(i -> "'k" + i + "':'" + "v".repeat(1000) + "'")
        .collect(Collectors.joining(",", "{", "}")));
    List<Callable<?>> patches = IntStream.range(0, PATCHES).<Callable<?>>mapToObj(i -> () -> admin
        .ok(SecretEndpoints.WRITE_SECRET.target(), "{'path':'large/patched','patch':true,'values':{'p" + i + "':''}}"))
        .toList();

    long plans = MethodCalls.count("io.spike.nexus.secret.PatchWrite::plan", "", () -> {
      try (ExecutorService threads = Executors.newCachedThreadPool()) {
        for (Future<?> patch : patches.stream().<Future<?>>map(threads::submit).toList()) {
          patch.get();
        }
      }
      return true;
    });

    // A patch is planned again only after a conflict with one that ran beside it.
    assertThat(plans).isBetween((long) PATCHES,
        (long) PATCHES * Math.max(1, Runtime.getRuntime().availableProcessors() / 2));
    SecretDetails details = PeopleFixture.call(admin, SecretEndpoints.SECRET_DETAILS, "{'path':'large/patched'}");
    assertThat(details.versions().getFirst().keys()).hasSize(300 + PATCHES).isSorted();
  }

  @Test
  void bodyFarAboveLimitGetsErrorThatNamesIt() throws Exception {
    RawHttps.Response response = admin.client().post(Routes.SECRETS, " ".repeat(20 << 20));

    assertThat(response.status()).isEqualTo(400);
    assertThat(response.header("X-Spike-Message")).contains(Integer.toString(Limits.MAX_BODY_BYTES));
  }
}
