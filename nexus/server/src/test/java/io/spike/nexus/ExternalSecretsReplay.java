package io.spike.nexus;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import com.nimbusds.jose.util.JSONObjectUtils;
import io.spike.nexus.RawHttps.Response;
import java.io.IOException;
import java.net.URI;
import java.net.URLEncoder;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.regex.Pattern;
import java.util.stream.StreamSupport;
import org.jspecify.annotations.Nullable;
import org.snakeyaml.engine.v2.api.Load;
import org.snakeyaml.engine.v2.api.LoadSettings;

/** Sends the requests that External Secrets Operator 0.16.2 sends for a set of manifests, and interprets the responses as it does. */
final class ExternalSecretsReplay {

  /** A failed reconciliation. The operator keeps the Kubernetes Secret, and puts the message into an event. */
  static final class UpdateFailed extends Exception {
    private static final long serialVersionUID = 1L;

    UpdateFailed(String message) {
      super(message);
    }
  }

  /** A node of a YAML or JSON document; a missing one is empty. */
  record Node(@Nullable Object value) {

    static List<Node> documents(String yaml) {
      return StreamSupport.stream(new Load(LoadSettings.builder().build()).loadAllFromString(yaml).spliterator(), false)
          .map(Node::new).toList();
    }

    Node at(String path) {
      Object node = value;
      for (String name : path.split("\\.", -1)) {
        node = node instanceof Map<?, ?> map ? map.get(name) : null;
      }
      return new Node(node);
    }

    String text(String path) {
      return Objects.toString(at(path).value, "");
    }

    List<Node> items() {
      return value instanceof List<?> list ? list.stream().map(Node::new).toList() : List.of();
    }

    Map<String, String> strings() {
      Map<String, String> strings = new HashMap<>();
      if (value instanceof Map<?, ?> map) {
        map.forEach((key, member) -> strings.put(key.toString(), String.valueOf(member)));
      }
      return strings;
    }
  }

  private final RawHttps server;
  private final TestIssuer kubernetes;
  private final List<Node> manifests;
  private final Map<String, Map<String, String>> secrets = new HashMap<>();

  ExternalSecretsReplay(RawHttps server, TestIssuer kubernetes, String yaml) {
    this.server = server;
    this.kubernetes = kubernetes;
    this.manifests = Node.documents(yaml);
  }

  private Node manifest(String kind, String name) {
    return manifests.stream().filter(each -> each.text("kind").equals(kind) && each.text("metadata.name").equals(name))
        .findFirst().orElseThrow(() -> new AssertionError("the manifests have no " + kind + " " + name));
  }

  /** The data of the Kubernetes Secret. If it is empty, {@code deletionPolicy: Delete} deletes the Secret. */
  Map<String, String> reconcile(String externalSecret) throws Exception {
    Node manifest = manifest("ExternalSecret", externalSecret);
    Node spec = manifest.at("spec");
    String namespace = manifest.text("metadata.namespace");
    Map<String, String> data;
    if (spec.at("secretStoreRef").value == null) {
      data = generate(spec, namespace);
    } else {
      Node provider = manifest("SecretStore", spec.text("secretStoreRef.name")).at("spec.provider");
      data = provider.at("vault").value == null
          ? fromWebhook(provider.at("webhook"), spec)
          : fromVault(new Session(provider.at("vault"), namespace), spec);
    }
    secrets.put(externalSecret, data);
    return data;
  }

  /** Returns whether it wrote a version. */
  boolean push(String pushSecret, Map<String, String> data) throws Exception {
    Node manifest = manifest("PushSecret", pushSecret);
    Node store = manifest("SecretStore", manifest.at("spec.secretStoreRefs").items().getFirst().text("name"));
    String key = manifest.at("spec.data").items().getFirst().text("match.remoteRef.remoteKey");
    Session session = new Session(store.at("spec.provider.vault"), manifest.text("metadata.namespace"));
    Map<String, String> old = session.read(key, "");
    if (!old.isEmpty() && !session.kv("GET", "metadata/" + key, "").text("data.custom_metadata.managed-by")
        .equals("external-secrets")) {
      throw new UpdateFailed("secret not managed by external-secrets");
    }
    if (!old.equals(data)) {
      session.kv("PUT", "metadata/" + key, "{\"custom_metadata\":{\"managed-by\":\"external-secrets\"}}");
      session.kv("PUT", "data/" + key, JSONObjectUtils.toJSONString(Map.of("data", data)));
    }
    session.end();
    return !old.equals(data);
  }

  private Map<String, String> generate(Node spec, String namespace) throws Exception {
    Node reference = spec.at("dataFrom").items().getFirst().at("sourceRef.generatorRef");
    Node generator = manifest(reference.text("kind"), reference.text("name")).at("spec");
    Node result = new Session(generator.at("provider"), namespace).send("GET", generator.text("path"), "");
    Map<String, String> data = spec.at("target.template.data").strings();
    data.replaceAll((_, template) -> expand(template, result.at("data")));
    return data;
  }

  private static Map<String, String> fromVault(Session session, Node spec) throws Exception {
    Map<String, String> data = new HashMap<>();
    for (Node source : spec.at("dataFrom").items()) {
      if (source.at("find").value == null) {
        data.putAll(session.read(source.text("extract.key"), source.text("extract.version")));
        continue;
      }
      Node rewrite = source.at("rewrite").items().getFirst().at("regexp");
      for (String key : session.list(source.text("find.path"))) {
        Map<String, String> found = Pattern.compile(source.text("find.name.regexp")).matcher(key).find()
            ? session.read(key, "")
            : Map.of();
        if (!found.isEmpty()) {
          data.put(key.replaceAll(rewrite.text("source"), rewrite.text("target")), JSONObjectUtils.toJSONString(found));
        }
      }
    }
    for (Node item : spec.at("data").items()) {
      Map<String, String> found = session.read(item.text("remoteRef.key"), item.text("remoteRef.version"));
      if (!found.isEmpty()) {
        data.put(item.text("secretKey"), Objects.requireNonNull(found.get(item.text("remoteRef.property"))));
      }
    }
    session.end();
    return data;
  }

  private Map<String, String> fromWebhook(Node provider, Node spec) throws Exception {
    Map<String, String> data = new HashMap<>();
    for (Node source : spec.at("dataFrom").items()) {
      data.putAll(webhook(provider, source.at("extract")).strings());
    }
    for (Node item : spec.at("data").items()) {
      if (webhook(provider, item.at("remoteRef")).value instanceof String value) {
        data.put(item.text("secretKey"), value);
      }
    }
    return data;
  }

  private Node webhook(Node provider, Node reference) throws Exception {
    Map<String, String> escaped = reference.strings();
    escaped.replaceAll((_, value) -> URLEncoder.encode(value, UTF_8));
    Node credential = provider.at("secrets").items().getFirst();
    Node variables = new Node(Map.of("remoteRef", escaped, credential.text("name"),
        Objects.requireNonNull(secrets.get(credential.text("secretRef.name")))));
    URI url = URI.create(expand(provider.text("url"), variables));
    Response response = server.text("GET", url.getRawPath() + "?" + url.getRawQuery(), "",
        provider.at("headers").strings().entrySet().stream()
            .map(header -> header.getKey() + ": " + expand(header.getValue(), variables)).toArray(String[]::new));
    return interpret(response).at(provider.text("result.jsonPath").substring("$.".length()));
  }

  private static String expand(String template, Node variables) {
    return Pattern.compile("\\{\\{ \\.(\\S+) }}").matcher(template).replaceAll(match -> variables.text(match.group(1)));
  }

  /** Both providers take every 404 to mean that the secret is gone. */
  private static Node interpret(Response response) throws Exception {
    if (response.status() == 404 || response.status() == 204) {
      return new Node(null);
    }
    if (response.status() != 200) {
      throw new UpdateFailed(response.status() + " " + response.body());
    }
    return new Node(JSONObjectUtils.parse(response.body()));
  }

  /** The Vault provider logs in for each reconciliation. */
  private final class Session {

    private final Node provider;
    private final String token;

    Session(Node provider, String namespace) throws Exception {
      this.provider = provider;
      Node auth = provider.at("auth.kubernetes");
      String account = manifest("ServiceAccount", auth.text("serviceAccountRef.name")).text("metadata.name");
      String jwt = kubernetes.sign(TestIssuer.claims("system:serviceaccount:" + namespace + ":" + account)
          .audience(auth.at("serviceAccountRef.audiences").items().stream().map(each -> String.valueOf(each.value))
              .toList())
          .claim("kubernetes.io", Map.of("namespace", namespace, "serviceaccount", Map.of("name", account))));
      token = interpret(request("PUT", "auth/" + auth.text("mountPath") + "/login",
          JSONObjectUtils.toJSONString(Map.of("jwt", jwt, "role", auth.text("role"))), "")).text("auth.client_token");
    }

    private Response request(String method, String path, String body, String vaultToken) throws IOException {
      return server.text(method, "/v1/" + path, body, "X-Vault-Request: true",
          "X-Vault-Namespace: " + provider.text("namespace"), "X-Vault-Token: " + vaultToken);
    }

    Node send(String method, String path, String body) throws Exception {
      return interpret(request(method, path, body, token));
    }

    Node kv(String method, String path, String body) throws Exception {
      return send(method, provider.text("path") + "/" + path, body);
    }

    Map<String, String> read(String key, String version) throws Exception {
      return kv("GET", "data/" + key + (version.isEmpty() ? "" : "?version=" + version), "").at("data.data").strings();
    }

    List<String> list(String folder) throws Exception {
      List<String> keys = new ArrayList<>();
      for (Node name : kv("GET", "metadata/" + folder + "?list=true", "").at("data.keys").items()) {
        String key = folder + "/" + name.value;
        keys.addAll(key.endsWith("/") ? list(key.substring(0, key.length() - 1)) : List.of(key));
      }
      return keys;
    }

    void end() throws Exception {
      assertThat(send("GET", "auth/token/lookup-self", "").text("data.type"))
          .as("the operator revokes any other type of token, which adds a log entry").isEqualTo("batch");
    }
  }
}
