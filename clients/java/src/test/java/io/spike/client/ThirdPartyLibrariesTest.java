package io.spike.client;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import com.codahale.metrics.MetricRegistry;
import io.spiffe.workloadapi.DefaultX509Source;
import io.spiffe.workloadapi.X509Source;
import io.spike.api.Reason;
import io.spike.client.FakeNode.Reply;
import io.spike.client.integration.DropwizardMetrics;
import io.spike.client.integration.JavaSpiffeSource;
import io.spike.identity.SpiffeId;
import io.spike.identity.SvidSource;
import io.spike.identity.dev.DevAuthority;
import io.spike.identity.dev.DevWorkloadApi;
import io.spike.identity.dev.Registrations;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class ThirdPartyLibrariesTest {

  private static final SpiffeId APP = SpiffeId.parse("spiffe://spike.ist/app");
  private static final Duration TIMEOUT = Duration.ofSeconds(30);

  private final DevAuthority authority = DevAuthority.create("spike.ist", Duration.ofHours(1));

  @Test
  @Tag("slow")
  void javaSpiffeSourceSurvivesCaRotation(@TempDir Path directory) throws Exception {
    try (DevWorkloadApi api = DevWorkloadApi.start(authority, true);
        X509Source x509 = DefaultX509Source.newSource(DefaultX509Source.X509SourceOptions.builder().initTimeout(TIMEOUT)
            .spiffeSocketPath(api.listen(directory.resolve("private/api.sock"), Registrations.everyone(APP)).endpoint())
            .build());
        SvidSource identity = JavaSpiffeSource.of(x509);
        FakeNode node = FakeNode.start(authority, unused -> Reply.ok("{}"));
        SpikeClient client = SpikeClient.open(settings(node, identity))) {
      client.put("a", null);
      assertThat(identity.current().id()).isEqualTo(APP);

      authority.prepareAuthority();
      authority.rotateAuthority();
      authority.retireOldAuthorities();
      await().atMost(TIMEOUT).until(() -> authority.x509Bundle().equals(identity.current().bundles().get("spike.ist")));
      client.put("a", null);

      assertThat(node.seen.stream().map(FakeNode.RecordedRequest::port).distinct()).as("connections").hasSize(2);
      assertThatThrownBy(() -> JavaSpiffeSource.of(x509, "other.example"))
          .hasMessageContaining("no bundle for trust domain other.example");
    }
  }

  @Test
  void dropwizardMetricsCountCallsRetriesAndErrorsWithoutSecretPaths() throws Exception {
    MetricRegistry registry = new MetricRegistry();
    Queue<Reply> replies = new ConcurrentLinkedQueue<>(
        List.of(Reply.notReady(Reason.LAGGING), Reply.ok("{}"), Reply.error(404, "entity_not_found")));
    try (SvidSource identity = authority.svidSource(APP);
        FakeNode node = FakeNode.start(authority, unused -> replies.remove());
        SpikeClient client = SpikeClient.open(settings(node, identity), new DropwizardMetrics(registry))) {
      client.put("private/path", null);
      assertThatThrownBy(() -> client.get("private/path")).isInstanceOf(SpikeException.class);
    }
    assertThat(registry.getNames()).containsExactly("spike.client.calls.v1.store.secrets",
        "spike.client.calls.v1.store.secrets.get", "spike.client.errors.not_found", "spike.client.retries");
    assertThat(registry.timer("spike.client.calls.v1.store.secrets").getCount()).isEqualTo(1);
    assertThat(registry.meter("spike.client.retries").getCount()).isEqualTo(1);
  }

  private static ClientSettings settings(FakeNode node, SvidSource identity) {
    return ClientSettings.of(List.of(node.address().toString()), identity, FakeNode.NEXUS::equals);
  }
}
