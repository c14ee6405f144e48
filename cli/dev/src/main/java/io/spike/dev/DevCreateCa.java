package io.spike.dev;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.spike.api.wire.JsonText;
import io.spike.api.wire.RawJson;
import io.spike.cli.line.Command;
import io.spike.cli.line.CommandException;
import io.spike.cli.line.ExitCode;
import io.spike.cli.line.Flag;
import io.spike.cli.line.ParsedArguments;
import io.spike.identity.SpiffeId;
import io.spike.identity.dev.FileAuthority;
import io.spike.identity.dev.Pem;
import io.spike.server.KubernetesApi;
import java.io.IOException;
import java.io.PrintWriter;
import java.nio.file.Path;
import java.security.KeyStore;
import java.security.cert.X509Certificate;
import java.time.Duration;
import java.util.Base64;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;

/** {@code spike dev create-ca}: creates the Helm chart's self-signed CA in the cluster, so that no rendering contains one. */
final class DevCreateCa implements DevSubcommand {

  private static final Duration LIFETIME = Duration.ofDays(3650);
  private static final Pattern NAME = Pattern.compile("[a-z0-9]([a-z0-9.-]*[a-z0-9])?");

  @Override
  public Command command() {
    return Command.named("create-ca", "", "Create a self-signed CA in a Kubernetes Secret, unless it exists.",
        "Also publishes its certificate as ca.crt in a ConfigMap. Changes no existing object.",
        "The Helm chart runs this for its evaluation identities.")
        .with(Flag.value("URL", "address of the Kubernetes API server (required)", "--server"))
        .with(Flag.value("DIR", "directory with the API server's ca.crt and a token (required)", "--credentials"))
        .with(Flag.value("NAME", "namespace of both objects (required)", "--namespace"))
        .with(Flag.value("NAME", "Secret for tls.crt and tls.key (required)", "--secret"))
        .with(Flag.value("NAME", "ConfigMap for ca.crt (required)", "--config-map"))
        .with(Flag.value("NAME", "trust domain of the CA", "--trust-domain").withDefault("spike.ist"));
  }

  @Override
  public int run(ParsedArguments parsed, PrintWriter out, PrintWriter err) throws CommandException, IOException {
    parsed.arguments(0, 0);
    String server = required(parsed, "--server");
    if (!server.matches("https://[A-Za-z0-9.-]+(:[0-9]{1,5})?"))
      throw CommandException.usage("--server must have the form https://HOST or https://HOST:PORT.");
    String namespace = server + "/api/v1/namespaces/" + name(parsed, "--namespace");
    String secret = name(parsed, "--secret");
    String configMap = name(parsed, "--config-map");
    String trustDomain = parsed.value("--trust-domain", "");
    if (!SpiffeId.isTrustDomain(trustDomain))
      throw CommandException.usage("--trust-domain must be a name such as example.org.");

    KeyStore.PrivateKeyEntry ca = FileAuthority.generate(trustDomain, LIFETIME);
    try (KubernetesApi api = new KubernetesApi(Path.of(required(parsed, "--credentials")))) {
      RawJson stored = createOrGet(api, namespace + "/secrets", secret, """
          "type": "kubernetes.io/tls", "stringData": {"tls.crt": %s, "tls.key": %s}"""
          .formatted(quote(Pem.of(List.of((X509Certificate) ca.getCertificate()))), quote(Pem.of(ca.getPrivateKey()))));
      String certificate = new String(Base64.getDecoder().decode(KubernetesApi.text(stored, "data", "tls.crt")
          .orElseThrow(() -> CommandException.usage("the Secret " + secret + " exists, but has no tls.crt."))), UTF_8);
      RawJson bundle = createOrGet(api, namespace + "/configmaps", configMap,
          "\"data\": {\"ca.crt\": %s}".formatted(quote(certificate)));
      if (!KubernetesApi.text(bundle, "data", "ca.crt").equals(Optional.of(certificate)))
        throw CommandException.usage("the ConfigMap " + configMap + " has the certificate of another CA; delete it.");
    } catch (InterruptedException _) {
      Thread.currentThread().interrupt();
      throw new CommandException(ExitCode.UNAVAILABLE, "Interrupted.");
    }
    out.println("The CA is in the Secret " + secret + ", and its certificate in the ConfigMap " + configMap + ".");
    return ExitCode.OK;
  }

  private static RawJson createOrGet(KubernetesApi api, String collection, String name, String fields)
      throws IOException, InterruptedException {
    String object = "{\"metadata\": {\"name\": %s}, \"immutable\": true, %s}".formatted(quote(name), fields);
    return api.createOrGet(collection, name, object.getBytes(UTF_8));
  }

  private static String quote(String text) {
    return new String(JsonText.string(text), UTF_8);
  }

  private static String name(ParsedArguments parsed, String flag) throws CommandException {
    String name = required(parsed, flag);
    if (!NAME.matcher(name).matches())
      throw CommandException.usage(flag + " must have only lowercase letters, digits, dots and hyphens.");
    return name;
  }

  private static String required(ParsedArguments parsed, String flag) throws CommandException {
    if (!parsed.has(flag))
      throw CommandException.usage(flag + " is required; run 'spike dev create-ca --help' for usage.");
    return parsed.value(flag, "");
  }
}
