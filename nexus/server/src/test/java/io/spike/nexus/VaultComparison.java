package io.spike.nexus;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.spike.api.wire.RawJson;
import io.spike.nexus.RawHttps.Response;
import io.spike.testkit.process.DevVault;
import java.net.http.HttpResponse;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.assertj.core.api.SoftAssertions;

/**
 * Sends the same requests to a real Vault and to SPIKE. Status, lease and data must be equal, apart from random bytes and times, and
 * each error message must begin with Vault's.
 */
final class VaultComparison {
  private VaultComparison() {}

  /** @param errors the messages of the response and of its batch items */
  private record Outcome(int status, String data, List<String> errors) {}

  @FunctionalInterface
  private interface Server {
    Map.Entry<Integer, String> send(String method, String path, String body) throws Exception;
  }

  /**
   * Each line is a request. {@code => NAME} keeps its ciphertext as {@code $NAME}. {@code != A B} marks a difference that
   * the manual lists: only the statuses are checked, A for Vault and B for SPIKE.
   */
  static void assertSame(String script, String mount, DevVault reference, TestCluster cluster, String tenant)
      throws Exception {
    List<Outcome> expected = run(script, mount, (method, path, body) -> {
      HttpResponse<String> response = reference.send(method, path, body);
      return Map.entry(response.statusCode(), response.body());
    });
    RawHttps pilot = cluster.client(cluster.follower(), TransitCaller.pilotId(tenant));
    List<Outcome> actual = run(script, mount, (method, path, body) -> {
      Response response = pilot.text(method, "/v1/" + path, body, "X-Vault-Namespace: " + tenant);
      return Map.entry(response.status(), response.body());
    });

    SoftAssertions all = new SoftAssertions();
    List<String> lines = script.lines().toList();
    for (int i = 0; i < lines.size(); i++) {
      String line = lines.get(i);
      Outcome vault = expected.get(i);
      Outcome spike = actual.get(i);
      if (line.contains(" != ")) {
        all.assertThat(line).endsWith(" != " + vault.status + " " + spike.status);
        continue;
      }
      all.assertThat(spike.status + " " + spike.data).as(line).isEqualTo(vault.status + " " + vault.data);
      all.assertThat(spike.errors).as(line).hasSameSizeAs(vault.errors);
      for (int j = 0; j < Math.min(spike.errors.size(), vault.errors.size()); j++) {
        all.assertThat(spike.errors.get(j)).as(line)
            .startsWith(vault.errors.get(j).replaceFirst(" at input byte \\d+", ""));
      }
    }
    all.assertAll();
  }

  private static List<Outcome> run(String script, String mount, Server server) throws Exception {
    Map<String, String> ciphertexts = new TreeMap<>();
    List<Outcome> outcomes = new ArrayList<>();
    for (String line : script.lines().toList()) {
      String[] words = line.split(" ");
      String body = words.length > 2 ? words[2].replace('\'', '"') : "";
      for (Map.Entry<String, String> each : ciphertexts.entrySet()) {
        body = body.replace("$" + each.getKey(), each.getValue());
      }
      Map.Entry<Integer, String> response = server.send(words[0], mount + words[1], body);
      Map<String, RawJson> members = RawJson
          .parse((response.getValue().isEmpty() ? "{}" : response.getValue()).getBytes(UTF_8)).members();
      RawJson data = members.getOrDefault("data", RawJson.NULL);
      if (line.contains(" => ")) {
        ciphertexts.put(words[4], data.members().getOrDefault("ciphertext", RawJson.NULL).text());
      }
      List<String> errors = new ArrayList<>();
      if (members.containsKey("errors")) {
        members.get("errors").elements().forEach(error -> errors.add(error.text()));
      }
      outcomes.add(new Outcome(response.getKey(), members.getOrDefault("lease_duration", RawJson.NULL).text() + " "
          + normalize("", data, words[1].startsWith("datakey"), errors), errors));
    }
    return outcomes;
  }

  /** Sorts members, leaves out what is random, and moves messages to {@code errors}. */
  private static String normalize(String name, RawJson value, boolean hasRandomPlaintext, List<String> errors) {
    if (value.isArray()) {
      return value.elements().stream().map(each -> normalize("", each, hasRandomPlaintext, errors)).toList().toString();
    }
    if (value.isObject()) {
      Map<String, String> members = new TreeMap<>();
      value.members().forEach((key, member) -> members.put(key, normalize(key, member, hasRandomPlaintext, errors)));
      // The values of "keys" are times.
      return name.equals("keys") ? members.keySet().toString() : members.toString();
    }
    if (name.equals("error")) {
      errors.add(value.text());
      return "";
    }
    if (name.equals("ciphertext")) {
      return value.text().substring(0, value.text().lastIndexOf(':'));
    }
    return name.equals("random_bytes") || (name.equals("plaintext") && hasRandomPlaintext)
        ? value.text().length() + " characters"
        : new String(value.bytes(), UTF_8);
  }
}
