package io.spike.chaos.workload;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.spike.api.Position;
import io.spike.chaos.cluster.Cluster;
import io.spike.chaos.history.Event;
import io.spike.chaos.history.Recorder;
import io.spike.chaos.http.Call;
import io.spike.chaos.http.Client;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStream;
import java.io.InputStreamReader;
import java.io.UncheckedIOException;
import java.net.http.HttpResponse;
import java.util.Random;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/** Watches the test's secrets under a prefix, records each change, and resumes on a random node every few seconds. */
final class Watcher implements Activity {

  private static final int HTTP_GONE = 410;

  private final Cluster cluster;
  private final Recorder recorder;
  private final Client client;
  private final String prefix;
  private volatile Position position;
  /** The position of the last change; heartbeats advance {@link #position} beyond it. */
  private volatile Position lastChange;

  Watcher(Cluster cluster, Recorder recorder, Client client, String prefix, Position from) {
    this.cluster = cluster;
    this.recorder = recorder;
    this.client = client;
    this.prefix = prefix;
    position = from;
    lastChange = from;
  }

  String prefix() {
    return prefix;
  }

  boolean hasReached(Position end) {
    return position.sequence() >= end.sequence();
  }

  @Override
  public void runOnce(Random random) throws InterruptedException {
    try {
      HttpResponse<InputStream> response = client.stream(cluster.node(random.nextInt()).apiUri(),
          Call.get("/v1/watch?path=" + prefix + "&from=" + position));
      try (InputStream body = response.body()) {
        if (response.statusCode() == 200) {
          CompletableFuture.delayedExecutor(random.nextInt(1000, 5000), TimeUnit.MILLISECONDS)
              .execute(() -> close(body));
          read(new BufferedReader(new InputStreamReader(body, UTF_8)));
        } else if (response.statusCode() == HTTP_GONE) {
          // A restored backup has every change, but may end before the last heartbeat.
          position = lastChange;
        }
      }
    } catch (IOException _) {
      // The connection failed or was closed above. If the watch never resumes, the checker finds events missing.
    }
    Thread.sleep(100);
  }

  private void read(BufferedReader lines) throws IOException {
    for (String line = lines.readLine(); line != null; line = lines.readLine()) {
      JsonNode change = JsonMapper.shared().readTree(line);
      Position next = Position.parse(change.path("position").asString());
      String path = change.path("path").asString("");
      if (path.contains("/" + RegisterWorkload.FOLDER)) {
        change.path("versions")
            .forEach(version -> recorder.add(new Event.Watched(prefix, next.sequence(), path, version.asLong())));
      }
      if (!path.isEmpty()) {
        lastChange = next;
      }
      position = next;
    }
  }

  private static void close(InputStream body) {
    try {
      body.close();
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }
}
