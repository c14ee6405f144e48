package io.spike.dev;

import io.spike.api.GetSecretAnswer;
import io.spike.api.LoginAnswer;
import io.spike.api.Routes;
import io.spike.api.SecretValues;
import io.spike.api.config.ForeignAgents;
import io.spike.api.endpoint.AuthEndpoints;
import io.spike.api.wire.SecretCodecs;
import io.spike.cli.Spike;
import io.spike.cli.StartupTraining;
import io.spike.cli.io.PrivateFiles;
import io.spike.identity.SpiffeId;
import io.spike.identity.SvidConfig;
import io.spike.identity.SvidSource;
import io.spike.identity.dev.DevAuthority;
import io.spike.identity.dev.DevSocket;
import io.spike.identity.dev.DevWorkloadApi;
import io.spike.identity.dev.Pem;
import io.spike.identity.dev.Registrations;
import io.spike.identity.http.MtlsServer;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;
import org.eclipse.jetty.server.Handler;
import org.eclipse.jetty.server.Request;
import org.eclipse.jetty.server.Response;
import org.eclipse.jetty.util.Callback;

/**
 * Builds the CLI's AOT cache from a training run of {@code run} with a login, and of {@code secret get} over a real
 * Workload API and mTLS. The cache is ignored unless the JVM, flags and jars are identical.
 */
final class AotTraining {

  private static final Duration SVID_LIFETIME = Duration.ofMinutes(10);
  private static final int MAX_BODY_BYTES = 65_536;

  private AotTraining() {}

  /** Writes the cache of the client package in the directory {@code args[0]}, which cannot run this class itself. */
  static void main(String[] args) throws IOException, InterruptedException {
    System.setProperty("logback.configurationFile", Spike.LOGBACK_CONFIG);
    Path dist = Path.of(args[0]).toAbsolutePath();
    run(dist.resolve("runtime/bin/java"), dist);
    // The Workload API's threads would delay the build by seconds.
    System.exit(0);
  }

  /**
   * Writes {@code spike.aot}.
   *
   * @param java the JVM that will use it
   * @param dist the distribution, with its jars, {@code lean.flags} and {@code lean.classpath}
   * @throws IOException if the training run fails, leaving no cache
   */
  static void run(Path java, Path dist) throws IOException, InterruptedException {
    Path cache = dist.resolve("spike.aot");
    Path flags = dist.resolve("lean.flags");
    String classPath = Arrays.stream(Files.readAllLines(dist.resolve("lean.classpath")).getFirst().split(":"))
        .map(jar -> dist.resolve(jar).toString()).collect(Collectors.joining(":"));
    Files.deleteIfExists(cache);
    Path directory = Files.createTempDirectory("spike-aot-");
    DevAuthority authority = DevAuthority.create(DevAuthority.DEFAULT_TRUST_DOMAIN, SVID_LIFETIME);
    SpiffeId superuser = new SpiffeId(authority.trustDomain(), "/spike/pilot/role/superuser");
    try (DevWorkloadApi api = DevWorkloadApi.start(authority, true);
        DevSocket socket = api.listen(directory.resolve("workload.sock"), Registrations.everyone(superuser));
        SvidSource nexus = authority.svidSource(new SpiffeId(authority.trustDomain(), "/spike/nexus"));
        MtlsServer server = MtlsServer.start(MtlsServer.Settings.of("nexus",
            new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), nexus, superuser::equals, MAX_BODY_BYTES)
            .withStrangers(),
            new FixedSecretHandler())) {
      Path bundle = Files.writeString(directory.resolve("ca.crt"), Pem.of(authority.x509Bundle()));
      Path secretId = Files.writeString(directory.resolve("secret-id"), "rehearsal");
      List<String> command = List.of(java.toString(), "@" + flags, "-XX:AOTCacheOutput=" + cache, "-cp", classPath,
          StartupTraining.class.getName(), "run", "--ca-bundle", bundle.toString(), "--issuer", "approle", "--role-id",
          "app",
          "--secret-id-file", secretId.toString(), "--env-names", "app/db", "--file",
          directory.resolve("out") + "={{password|url}}",
          "--", directory.resolve("missing").toString(), "then", "secret", "get", "tenants/acme/db/creds");
      ProcessBuilder builder = new ProcessBuilder(command).redirectErrorStream(true);
      builder.environment().keySet().removeIf(name -> name.matches("SPIKE_(CONTEXT|TOKEN|AS_OF|SERVER_CA|TRUST_.*)"));
      builder.environment().putAll(Map.of("SPIFFE_ENDPOINT_SOCKET", socket.endpoint(), "SPIKE_ADDR",
          "https://127.0.0.1:" + server.port(), "SPIKE_CONFIG", directory.resolve("config").toString()));
      builder.environment().keySet().removeAll(ForeignAgents.VARIABLES);
      builder.environment().keySet().removeAll(SvidConfig.FILE_VARIABLES);
      train(builder);
    } finally {
      PrivateFiles.delete(directory);
    }
    if (!Files.exists(cache))
      throw new IOException("the JVM wrote no AOT cache to " + cache);
  }

  private static void train(ProcessBuilder builder) throws IOException, InterruptedException {
    Path log = Files.createTempFile("spike-aot-", ".log");
    try {
      Process process = builder.redirectOutput(log.toFile()).start();
      if (!process.waitFor(ServerTraining.EXIT_TIMEOUT.toSeconds(), TimeUnit.SECONDS)) {
        process.destroyForcibly();
        throw new IOException(
            "the training run for the AOT cache took more than " + ServerTraining.EXIT_TIMEOUT.toSeconds() + " s");
      }
      if (process.exitValue() != 0) {
        throw new IOException("the training run for the AOT cache exited with status " + process.exitValue() + ": "
            + Files.readString(log).strip());
      }
    } finally {
      Files.delete(log);
    }
  }

  /** Accepts every login, and responds to every other request with the same secret. */
  private static final class FixedSecretHandler extends Handler.Abstract.NonBlocking {

    private final byte[] login = AuthEndpoints.APP_ROLE_LOGIN.responseCodec()
        .encode(new LoginAnswer("rehearsal", "spiffe://spike.ist/app", Instant.now().plus(SVID_LIFETIME), null));
    private final byte[] body;

    FixedSecretHandler() {
      try (SecretValues values = SecretValues.of(Map.of("user", "app", "password", "rehearsal"))) {
        body = SecretCodecs.GET_ANSWER.encode(new GetSecretAnswer(values, null));
      }
    }

    @Override
    public boolean handle(Request request, Response response, Callback callback) {
      response.getHeaders().put("Content-Type", "application/json");
      boolean isLogin = request.getHttpURI().getPath().equals(Routes.LOGIN);
      response.write(true, ByteBuffer.wrap(isLogin ? login : body), callback);
      return true;
    }
  }
}
