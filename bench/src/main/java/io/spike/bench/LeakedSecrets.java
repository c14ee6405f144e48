package io.spike.bench;

import io.spike.api.IncidentRequest;
import io.spike.api.IncidentResponse;
import io.spike.api.OpenIncidentRequest;
import io.spike.api.PutPolicyRequest;
import io.spike.api.SecretUsesRequest;
import io.spike.api.SecretValues;
import io.spike.api.TenantRequest;
import io.spike.api.endpoint.IncidentEndpoints;
import io.spike.cli.context.DevFile;
import io.spike.client.SpikeClient;
import io.spike.dev.ControlClient;
import io.spike.dev.DevException;
import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.OptionalLong;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.IntConsumer;

/** Many secrets in one cluster, of which an identity that has lost access knows some. For one thread. */
final class LeakedSecrets implements AutoCloseable {

  private static final int THREADS = 64;
  private static final String LEAVER = "spiffe://spike.ist/workload/leaver";

  /** A retry on another node would be measured too. */
  private static final Duration TIMEOUT = Duration.ofSeconds(60);

  private static final Duration POLL_INTERVAL = Duration.ofMillis(200);

  private final Cluster cluster;
  private final SpikeClient client;
  private final int secrets;
  private final int exposed;
  private final SecretFiles files;
  private final Set<String> gaps = new TreeSet<>();
  private int scratchTenants;
  private int incidents;

  /** @param files one for each secret, unless their size is 0 */
  LeakedSecrets(Cluster cluster, int secrets, int exposed, SecretFiles files) {
    this.exposed = exposed;
    this.files = files;
    this.cluster = cluster;
    this.client = SpikeClient.open(cluster.settings().withDeadline(TIMEOUT).withAttemptTimeout(TIMEOUT));
    this.secrets = secrets;
  }

  void write() throws BenchException, InterruptedException {
    forEachSecret(secrets, number -> put(path(number), number));
    client
        .putPolicy(new PutPolicyRequest("leaver", "^" + LEAVER.replace(".", "\\.") + "$", "^apps/.*$", List.of("read"),
            OptionalLong.empty()));
    DevFile dev = cluster.devFile().orElseThrow();
    try (ControlClient control = ControlClient.connect(dev);
        Cluster asLeaver = RunningCluster.ofDev(dev, dev.addresses(),
            control.request("as", LEAVER).getFirst().getFirst());
        SpikeClient leaver = SpikeClient.open(asLeaver.settings())) {
      forEachSecret(exposed, number -> {
        try (SecretValues _ = leaver.get(path(number))) {
          put("copies/" + number, number);
        }
      });
    } catch (IOException | DevException e) {
      throw new BenchException("cannot get an identity from 'spike dev': " + e.getMessage(), e);
    }
    client.deletePolicy("leaver", OptionalLong.empty());
    awaitRecordedReads();
  }

  /** The reports of 0.2.0 omit the last second of reads, and one without rows is much faster. */
  private void awaitRecordedReads() throws BenchException, InterruptedException {
    long deadline = System.nanoTime() + TIMEOUT.toNanos();
    while (client.audit().uses(new SecretUsesRequest("", "", null, null, "").withCopies(false)).size() < exposed) {
      if (System.nanoTime() > deadline) {
        throw new BenchException("the report does not list all " + exposed + " exposed secrets");
      }
      Thread.sleep(POLL_INTERVAL);
    }
  }

  /** A new tenant discards what the nodes have cached about all values. Destroying a value would also start an erasure. */
  void discardCaches() {
    scratchTenants++;
    client.tenants().create(TenantRequest.of("scratch-" + scratchTenants));
    put("tenants/scratch-" + scratchTenants + "/scratch", secrets + scratchTenants);
  }

  /** The reasons why reports were incomplete. */
  Set<String> gaps() {
    return gaps;
  }

  /** Returns the number of rows. */
  int listDebt(boolean copies) {
    return client.audit().onGap(gap -> gaps.add(gap.reason()))
        .uses(new SecretUsesRequest("", "", null, null, "").withCopies(copies)).size();
  }

  /** Returns the number of items, once they are stored. */
  int openIncident() {
    // Another period makes it another incident.
    String id = client.call(IncidentEndpoints.OPEN_INCIDENT,
        new OpenIncidentRequest(LEAVER, "", Instant.EPOCH.plusSeconds(++incidents), null, "", "")).id();
    IncidentResponse scan = IncidentResponse.pending("");
    do {
      scan = client.call(IncidentEndpoints.GET_INCIDENT, new IncidentRequest(id, "", scan.next()));
    } while (!scan.next().isEmpty());
    return scan.items().size();
  }

  /** Visits {@code count} secrets that are evenly spread. */
  private void forEachSecret(int count, IntConsumer action) throws BenchException, InterruptedException {
    Tasks.forEach(0, count, THREADS, index -> action.accept(index * (secrets / count)));
  }

  private static String path(int number) {
    return "apps/" + number;
  }

  private void put(String path, int number) {
    Map<String, String> fields = new HashMap<>(
        Map.of("password", "password-" + number, "port", number % 2 == 0 ? "5432" : "port-" + number));
    if (files.bytes() > 0) {
      Map.Entry<String, String> file = files.generate(number);
      fields.put(file.getKey(), file.getValue());
    }
    try (SecretValues values = SecretValues.of(fields)) {
      client.put(path, values);
    }
  }

  @Override
  public void close() {
    client.close();
  }
}
