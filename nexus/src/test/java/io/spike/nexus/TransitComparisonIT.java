package io.spike.nexus;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.awaitility.Awaitility.await;

import io.spike.api.wire.RawJson;
import io.spike.identity.dev.HeldPorts;
import io.spike.nexus.RawHttps.Response;
import io.spike.testkit.process.ExternalServer;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.assertj.core.api.SoftAssertions;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;

/**
 * Sends the same transit requests to a real Vault and to SPIKE. Status and data must be equal, apart from random bytes
 * and times, and each error message must begin with Vault's.
 */
@ExtendWith(SharedCluster.class)
@Tag("clients")
class TransitComparisonIT {

  /**
   * Each line is a request. {@code => NAME} keeps its ciphertext as {@code $NAME}. {@code != A B} marks a difference that
   * docs/transit.md lists: only the statuses are checked, A for Vault and B for SPIKE.
   */
  private static final String SCRIPT = """
      LIST keys
      GET keys/k
      POST keys/k {}
      POST keys/k {'auto_rotate_period':'2h'}
      POST keys/a.B_c {'auto_rotate_period':'10m'}
      POST keys/a.B_c {'type':'aes256-gcm96','auto_rotate_period':7200}
      GET keys?list=true
      POST encrypt/k {'plaintext':'aGk='} => ONE
      POST encrypt/k {'plaintext':'aG\\nk=\\n','associated_data':'YQ=='} => BOUND
      POST encrypt/k {'plaintext':''} => EMPTY
      POST encrypt/k {}
      POST encrypt/k {'plaintext':'!'}
      POST encrypt/k {'plaintext':'aGk'}
      POST encrypt/k {'plaintext':'aGk=','key_version':5}
      POST encrypt/k {'plaintext':'aGk=','key_version':-1}
      POST encrypt/k {'plaintext':'aGk=','context':'aGk='}
      POST encrypt/k {'plaintext':'aGk=','nonce':'aGk='}
      POST encrypt/k {'batch_input':[]}
      POST encrypt/k {'batch_input':[{'plaintext':'aGk=','reference':'r'},{'plaintext':''}]}
      POST encrypt/k {'batch_input':[{'plaintext':'aGk='},{'plaintext':'!','reference':'r'}]}
      POST encrypt/k {'batch_input':[{'plaintext':'aGk='},{'plaintext':'!'}],'partial_failure_response_code':207}
      POST encrypt/k {'batch_input':[{'plaintext':'!'}],'partial_failure_response_code':207}
      POST encrypt/new {'plaintext':'aGk='}
      GET keys/new
      POST decrypt/k {'ciphertext':'$ONE'}
      POST decrypt/k {'ciphertext':'$ONE\\n'}
      POST decrypt/k {'ciphertext':'$EMPTY'}
      POST decrypt/k {'ciphertext':'$BOUND','associated_data':'YQ=='}
      POST decrypt/k {'ciphertext':'$BOUND'}
      POST decrypt/k {'ciphertext':'$ONE','associated_data':'YQ=='}
      POST decrypt/new {'ciphertext':'$ONE'}
      POST decrypt/k {}
      POST decrypt/k {'ciphertext':'x'}
      POST decrypt/k {'ciphertext':'vault:v1'}
      POST decrypt/k {'ciphertext':'vault:vx:a'}
      POST decrypt/k {'ciphertext':'vault:v9:aaaa'}
      POST decrypt/k {'ciphertext':'vault:v-1:aaaa'}
      POST decrypt/k {'ciphertext':'vault:v1:!'}
      POST decrypt/k {'ciphertext':'vault:v1:aaaa'}
      POST decrypt/k {'batch_input':[{'ciphertext':'$ONE'},{'ciphertext':'$BOUND','associated_data':'YQ=='}]}
      POST decrypt/k {'batch_input':[{'ciphertext':'$ONE','reference':'r'},{'ciphertext':'x'}]}
      POST decrypt/no {'ciphertext':'$ONE'}
      POST rewrap/no {'ciphertext':'$ONE'}
      POST datakey/plaintext/no {}
      POST keys/no/rotate {}
      POST keys/no/config {}
      POST keys/no/trim {'min_available_version':1}
      DELETE keys/no
      POST keys/k/rotate {}
      POST keys/k/rotate {}
      POST rewrap/k {}
      POST rewrap/k {'ciphertext':'$ONE'} => THREE
      POST rewrap/k {'ciphertext':'$ONE','key_version':2}
      POST rewrap/k {'batch_input':[{'ciphertext':'$ONE','reference':'r'},{'ciphertext':'x'}]}
      POST rewrap/k {'batch_input':[{'ciphertext':'x'}]}
      POST datakey/plaintext/k {}
      POST datakey/plaintext/k {'bits':512}
      POST datakey/wrapped/k {'bits':128,'key_version':1}
      POST datakey/wrapped/k {'bits':100}
      POST keys/k/trim {'min_available_version':2}
      POST keys/k/config {}
      POST keys/k/config {'min_decryption_version':9}
      POST keys/k/config {'min_decryption_version':-1}
      POST keys/k/config {'min_decryption_version':0}
      POST keys/k/config {'min_encryption_version':9}
      POST keys/k/config {'min_encryption_version':-1}
      POST keys/k/config {'min_decryption_version':2}
      POST keys/k/config {'min_encryption_version':1}
      POST keys/k/config {'auto_rotate_period':'1m'}
      POST keys/k/config {'auto_rotate_period':'1d'}
      POST decrypt/k {'ciphertext':'$ONE'}
      POST encrypt/k {'plaintext':'aGk=','key_version':1}
      POST keys/k/config {'min_decryption_version':1}
      POST decrypt/k {'ciphertext':'$ONE'}
      POST keys/k/config {'min_decryption_version':2,'min_encryption_version':3}
      POST encrypt/k {'plaintext':'aGk=','key_version':2}
      POST keys/k/trim {}
      POST keys/k/trim {'min_available_version':3}
      POST keys/k/trim {'min_available_version':0}
      POST keys/k/trim {'min_available_version':2}
      POST keys/k/trim {'min_available_version':1}
      POST keys/k/config {'min_decryption_version':1}
      POST decrypt/k {'ciphertext':'$THREE'}
      GET encrypt/k
      POST keys/-x {} != 404 400
      POST keys/signing {'type':'ed25519'} != 200 400
      POST keys/d {'derived':true}
      POST keys/d {}
      POST encrypt/d {'plaintext':'aGk='}
      POST encrypt/d {'plaintext':'aGk=','context':'!'}
      POST encrypt/d {'context':'YQ==','batch_input':[{'plaintext':'aGk='}]}
      POST encrypt/users {'plaintext':'aGk=','context':'YQ=='} => ANN
      GET keys/users
      POST decrypt/users {'ciphertext':'$ANN','context':'YQ=='}
      POST decrypt/users {'ciphertext':'$ANN','context':'Yg=='}
      POST decrypt/users {'ciphertext':'$ANN','context':'YQA='}
      POST decrypt/users {'ciphertext':'$ANN','context':'YQ==','associated_data':'YQ=='}
      POST decrypt/users {'ciphertext':'$ANN'}
      POST decrypt/users {'batch_input':[{'ciphertext':'$ANN','context':'YQ=='},{'ciphertext':'$ANN','context':'Yg=='}]}
      POST decrypt/users {'batch_input':[{'ciphertext':'$ANN','context':'YQ=='},{'ciphertext':'$ANN'}]}
      POST keys/users/rotate {}
      POST rewrap/users {'ciphertext':'$ANN'}
      POST rewrap/users {'ciphertext':'$ANN','context':'Yg=='}
      POST rewrap/users {'batch_input':[{'ciphertext':'$ANN','context':'YQ=='},{'ciphertext':'$ANN','context':'Yg=='}]}
      POST rewrap/users {'ciphertext':'$ANN','context':'YQ=='} => ANN
      POST decrypt/users {'ciphertext':'$ANN','context':'YQ=='}
      POST decrypt/users {'ciphertext':'$ANN','context':'Yg=='}
      POST datakey/wrapped/users {}
      POST datakey/plaintext/users {'context':'YQ=='} => DATA
      POST rewrap/users {'ciphertext':'$DATA','context':'YQ=='}
      POST decrypt/users {'ciphertext':'$DATA','context':'Yg=='}
      POST encrypt/batch {'batch_input':[{'plaintext':'aGk='},{'plaintext':'aGk=','context':'YQ=='}]}
      GET keys/batch
      POST encrypt/batch {'batch_input':[{'plaintext':'aGk=','context':'YQ=='},{'plaintext':'aGk=','context':'!'}]}
      GET keys/batch
      POST encrypt/plain {'plaintext':'aGk=','context':''}
      GET keys/plain
      POST decrypt/k {'ciphertext':'$THREE','context':'Yg=='}
      POST keys/k {'derived':true} != 200 400
      POST encrypt/k {'plaintext':'aGk=','derived':true} != 200 400
      POST encrypt/k {'plaintext':'aGk=','context':'!'} != 400 200
      POST encrypt/k {'batch_input':[{'plaintext':'aGk='},{'plaintext':'aGk=','context':'YQ=='}]} != 400 200
      POST random {}
      POST random {'bytes':131072}
      POST random/4 {'format':'hex','bytes':8}
      POST random/platform/5 {'format':'base64'}
      POST random/all {'bytes':3}
      POST random/seal {}
      POST random/0 {}
      POST random {'format':'x'}
      POST random/131073 {} != 200 400
      POST hmac/k {'input':'aGk='} != 200 400
      POST encrypt/k {'plaintext':null} != 200 400
      POST encrypt/k {'plaintext':'aGk=','associated_data':'!'} != 500 400
      POST encrypt/k {'batch_input':[{}]} != 500 400
      POST encrypt/k {'plaintext':'aGk=','associated_data':'YQ=='} => BOUND
      POST rewrap/k {'ciphertext':'$BOUND','associated_data':'YQ=='} != 400 200
      DELETE keys/k
      POST keys/k/config {'deletion_allowed':true}
      DELETE keys/k
      GET keys/k
      """;

  /** @param errors the messages of the response and of its batch items */
  private record Outcome(int status, String data, List<String> errors) {}

  @FunctionalInterface
  private interface Server {
    Map.Entry<Integer, String> send(String method, String path, String body) throws Exception;
  }

  @Test
  void sameRequestsGiveSameResults(TestCluster cluster, @TempDir Path home) throws Exception {
    List<Outcome> expected;
    try (HttpClient http = HttpClient.newHttpClient(); HeldPorts ports = new HeldPorts()) {
      int port = ports.next();
      Server vault = (method, path, body) -> {
        HttpResponse<String> response = http.send(
            HttpRequest.newBuilder(URI.create("http://127.0.0.1:" + port + path)).header("X-Vault-Token", "root")
                .method(method, HttpRequest.BodyPublishers.ofString(body)).build(),
            HttpResponse.BodyHandlers.ofString());
        return Map.entry(response.statusCode(), response.body());
      };
      try (ExternalServer _ = ExternalServer.start(home, port, "vault", "server", "-dev", "-dev-no-store-token",
          "-dev-root-token-id=root", "-dev-listen-address=127.0.0.1:" + port)) {
        await().atMost(TestCluster.TIMEOUT)
            .until(() -> vault.send("POST", "/v1/sys/mounts/transit", "{\"type\":\"transit\"}").getKey() == 204);
        expected = run(vault);
      }
    }
    RawHttps pilot = cluster.client(cluster.follower(), TransitCaller.pilotId("transit-compared"));
    List<Outcome> actual = run((method, path, body) -> {
      Response response = pilot.text(method, path, body, "X-Vault-Namespace: transit-compared");
      return Map.entry(response.status(), response.body());
    });

    SoftAssertions all = new SoftAssertions();
    List<String> lines = SCRIPT.lines().toList();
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

  private static List<Outcome> run(Server server) throws Exception {
    Map<String, String> ciphertexts = new TreeMap<>();
    List<Outcome> outcomes = new ArrayList<>();
    for (String line : SCRIPT.lines().toList()) {
      String[] words = line.split(" ");
      String body = words.length > 2 ? words[2].replace('\'', '"') : "";
      for (Map.Entry<String, String> each : ciphertexts.entrySet()) {
        body = body.replace("$" + each.getKey(), each.getValue());
      }
      Map.Entry<Integer, String> response = server.send(words[0], "/v1/transit/" + words[1], body);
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
      outcomes.add(new Outcome(response.getKey(), normalize("", data, words[1].startsWith("datakey"), errors), errors));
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
