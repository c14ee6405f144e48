package io.spike.cli;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.spike.api.Headers;
import io.spike.api.Routes;
import io.spike.cli.Shell.Result;
import io.spike.cli.context.ActiveContext;
import io.spike.cli.context.ConfigFile;
import io.spike.cli.context.Context;
import io.spike.cli.line.CommandException;
import io.spike.cli.line.ExitCode;
import io.spike.identity.Identity;
import io.spike.identity.SpiffeId;
import io.spike.identity.SvidSource;
import java.io.IOException;
import java.net.StandardProtocolFamily;
import java.net.UnixDomainSocketAddress;
import java.nio.channels.ServerSocketChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.Base64;
import java.util.Map;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Contexts, stored tokens and their precedence. */
class CliContextsTest {

  @RegisterExtension
  static final FakeNexus nexus = FakeNexus.acceptingTokens();
  @RegisterExtension
  static final FakeNexus other = FakeNexus.acceptingTokens();

  private final Shell shell = Shell.real();

  @TempDir
  private Path home;
  private Path config;
  private Path tokens;

  @BeforeEach
  void prepare() throws Exception {
    for (FakeNexus each : new FakeNexus[]{nexus, other}) {
      each.respond(Routes.LOGIN, 200,
          "{'token':'t0k3n','spiffeId':'spiffe://spike.ist/ann','expires':'2999-01-01T00:00:00Z'}")
          .respond(Routes.WHOAMI, 200,
              "{'spiffeId':'spiffe://spike.ist/ann','method':'token','roles':[],'login':'corp ann'}")
          .respond(Routes.LOGOUT, 200, "{}");
    }
    shell.directory = home;
    shell.environment.put("HOME", home.toString());
    shell.input = "a.b.c\n".getBytes(UTF_8);
    config = home.resolve(".config/spike/config.json");
    tokens = home.resolve(".config/spike/config.tokens.json");
    writePem("ca.pem", "CERTIFICATE", FakeNexus.AUTHORITY.x509Bundle().getFirst().getEncoded());
  }

  @Test
  void firstLoginCreatesContextAndOwnerOnlyTokenFile() throws IOException {
    assertThat(login(nexus, "")).isEqualTo(new Result(ExitCode.OK,
        "Logged in to context 'default' as spiffe://spike.ist/ann until 2999-01-01T00:00:00Z.\n", ""));

    assertThat(shell.run("whoami").out()).isEqualTo("""
        Method     token
        SPIFFE ID  spiffe://spike.ist/ann
        Roles      -
        Login      corp ann
        """);
    assertThat(shell.run("login --jwt-file - --role admin").exitCode()).isZero();
    assertThat(nexus.authorizations).containsExactly("null", "Bearer t0k3n", "null");
    assertThat(nexus.requests.getLast()).endsWith("{'issuer':'corp','role':'admin','jwt':'a.b.c'}");
    assertThat(PosixFilePermissions.toString(Files.getPosixFilePermissions(tokens))).isEqualTo("rw-------");
    assertThat(Files.readString(config) + shell.run("context list") + shell.run("context get")
        + shell.run("context list -f json")).contains("spiffe://spike.ist/ann").doesNotContain("t0k3n");
  }

  @Test
  void storedTokenIsNeverSentToAnotherAddress() throws IOException {
    login(nexus, "");

    assertThat(shell.run("whoami --addr " + other.address()).err()).contains("is sent only to " + nexus.address());
    assertThat(shell.run("whoami --context default --addr " + other.address()).err()).contains("is sent only to");
    shell.environment.put("SPIKE_ADDR", nexus.address() + "," + other.address());
    assertThat(shell.run("whoami").err()).contains("is sent only to");
    shell.environment.remove("SPIKE_ADDR");
    Files.writeString(config, Files.readString(config).replace(nexus.address().toString(), other.address().toString()));
    assertThat(shell.run("whoami").err()).contains("Not logged in to context 'default'");
    assertThat(shell.run("logout").out()).isEqualTo("Not logged in.\n");

    assertThat(other.requests).isEmpty();
  }

  @Test
  void changingOrDeletingContextDeletesToken() {
    login(nexus, "");
    assertThat(shell.run("context set default --issuer corp").err()).isEmpty();
    assertThat(tokens).exists();
    assertThat(shell.run("context set default --addr " + other.address()).err()).contains("spike login");
    assertThat(tokens).doesNotExist();

    shell.run("login --jwt-file -");
    assertThat(shell.run("context delete default").err()).contains("not revoked");
    assertThat(tokens).doesNotExist();
    assertThat(shell.run("context list -f json").out()).isEqualTo("[]\n");
  }

  @Test
  void loginToAnotherClusterRequiresNewContext() {
    login(nexus, "");
    assertThat(login(other, "").err()).contains("specify --context NAME");
    assertThat(other.requests).isEmpty();

    assertThat(login(other, " --context lab").err()).contains("spike context use lab");
    assertThat(receiver("whoami")).isSameAs(nexus);
    assertThat(receiver("whoami --context lab")).isSameAs(other);
    shell.run("context use lab");
    assertThat(receiver("whoami")).isSameAs(other);
    shell.environment.put("SPIKE_CONTEXT", "default");
    assertThat(receiver("whoami")).isSameAs(nexus);
  }

  @Test
  void environmentOverridesCurrentContextButNotContextFlag() {
    login(nexus, "");
    shell.environment.put("SPIKE_TOKEN", "from-env");
    assertThat(receiver("whoami").authorizations).last().isEqualTo("Bearer from-env");

    shell.environment.put("SPIKE_ADDR", other.address().toString());
    assertThat(receiver("whoami")).isSameAs(other);
    assertThat(shell.run("operator import --from " + nexus.address()).err()).contains("--from requires an SVID");
    assertThat(receiver("whoami --context default")).isSameAs(nexus);
    assertThat(nexus.authorizations).last().isEqualTo("Bearer t0k3n");
  }

  @Test
  void contextVariableAndAddressOfAnotherClusterAreRefused() {
    login(nexus, "");
    shell.environment.putAll(Map.of("SPIKE_ADDR", other.address().toString(), "SPIKE_CA_BUNDLE", "ca.pem",
        "SPIKE_TOKEN", "t", "SPIKE_CONTEXT", "default"));
    Result refused = shell.run("secret put db password=real");
    assertThat(refused.exitCode()).isEqualTo(ExitCode.USAGE);
    assertThat(refused.err()).contains("unset SPIKE_CONTEXT", "unset SPIKE_ADDR, SPIKE_TOKEN, SPIKE_CA_BUNDLE");
    assertThat(other.requests).isEmpty();

    shell.environment.put("SPIKE_ADDR", nexus.address().toString());
    assertThat(receiver("whoami")).isSameAs(nexus);
    shell.environment.put("SPIKE_CONTEXT", "nosuch");
    assertThat(shell.run("whoami").err()).contains("no context 'nosuch'");
  }

  @Test
  void contextListSaysThatEnvironmentOverridesCurrentContext() {
    login(nexus, "");
    assertThat(shell.run("context list").err()).isEmpty();
    shell.environment.put("SPIKE_ADDR", other.address().toString());
    assertThat(shell.run("context list").err()).contains("unset SPIKE_ADDR");
  }

  @Test
  void currentContextBesideDevClusterIsRefused() throws IOException {
    login(nexus, "");
    Path control = home.resolve("c.sock");
    Files.writeString(Files.createDirectory(home.resolve(".spike")).resolve("dev.json"), """
        {"socket":"unix://%s/dev.sock","addresses":["%s"],"trustRoot":"spike.ist","bundle":"ca.pem","control":"%s"}
        """.formatted(home, other.address(), control));
    try (ServerSocketChannel dev = ServerSocketChannel.open(StandardProtocolFamily.UNIX)) {
      dev.bind(UnixDomainSocketAddress.of(control));

      Result refused = shell.run("secret put db password=real --timeout 100ms");
      assertThat(refused.exitCode()).isEqualTo(ExitCode.USAGE);
      assertThat(refused.err()).contains("--context default", "dev env");
      assertThat(shell.run("context use default").exitCode()).isZero();
      assertThat(receiver("whoami --context default")).isSameAs(nexus);
      shell.environment.put("SPIKE_CONTEXT", "default");
      assertThat(receiver("whoami")).isSameAs(nexus);

      shell.environment.remove("SPIKE_CONTEXT");
      shell.run("context use --none");
      assertThat(shell.run("whoami --timeout 100ms").err()).contains("dev.sock");
    }
  }

  @Test
  void selectedContextOverridesInheritedEnvironmentVariables() throws CommandException {
    login(nexus, "");
    Context context = ConfigFile.read(shell.console()).require("default");
    shell.environment.putAll(Map.of("SPIKE_ADDR", other.address().toString(), "SPIKE_TOKEN", "inherited"));

    ActiveContext.selectInEnvironment(context, shell.environment);

    assertThat(receiver("whoami")).isSameAs(nexus);
    assertThat(nexus.authorizations).last().isEqualTo("Bearer t0k3n");
  }

  @Test
  void tokenLoginWorksWithoutConfigFile() {
    shell.environment.clear();
    shell.environment.putAll(Map.of("SPIKE_ADDR", nexus.address().toString(), "SPIKE_CA_BUNDLE", "ca.pem"));
    assertThat(shell.run("login --issuer corp --jwt-file - --token-only"))
        .isEqualTo(new Result(ExitCode.OK, "t0k3n\n", ""));

    shell.environment.put("SPIKE_TOKEN", "t0k3n");
    assertThat(shell.run("whoami -f json").out()).contains("\"method\": \"token\"");
    assertThat(shell.run("logout").exitCode()).isZero();
    assertThat(nexus.authorizations).containsExactly("null", "Bearer t0k3n", "Bearer t0k3n");

    other.respond(Routes.LOGOUT, 401, "{'err':'access_unauthorized'}", Headers.CAUSE, "invalid-token");
    assertThat(shell.run("logout --addr " + other.address()).err()).contains("Nothing was revoked", "another cluster");

    shell.environment.put("SPIKE_TOKEN", "t0k3n and more");
    assertThat(shell.run("whoami").err()).contains("check SPIKE_TOKEN").doesNotContain("t0k3n");
    shell.environment.put("SPIKE_TOKEN", "t0k3n");
    shell.environment.remove("SPIKE_CA_BUNDLE");
    assertThat(shell.run("whoami").err()).contains("configure the CA bundle of its trust domain");
  }

  @Test
  void runLogsInWithJwtAndStoresNothing() {
    nexus.respond("/v1/store/secrets?action=get", 404, "{}");
    shell.environment.putAll(
        Map.of("SPIKE_ADDR", nexus.address().toString(), "SPIKE_CA_BUNDLE", "ca.pem", "SPIKE_TOKEN", "inherited"));

    assertThat(shell.run("run --issuer corp a -- true").err()).contains("--issuer applies only to a login");
    assertThat(shell.run("run --jwt-file - a -- true").err()).contains("the login needs", "--issuer");
    assertThat(shell.run("run --issuer corp --role-id web a -- true").err()).contains("--secret-id-file");
    assertThat(shell.run("run --issuer corp --jwt-file - --context typo a -- true").err())
        .contains("no context 'typo'");
    assertThat(shell.run("run --issuer corp --jwt-file - a -- true").exitCode()).isEqualTo(ExitCode.NOT_FOUND);

    assertThat(nexus.requests.getFirst()).endsWith("{'issuer':'corp','jwt':'a.b.c'}");
    assertThat(nexus.authorizations).containsExactly("null", "Bearer t0k3n");
    assertThat(home.resolve(".config")).doesNotExist();
  }

  @Test
  void loginWithoutBundleAuthenticatesHostName() {
    String login = "login --issuer corp --jwt-file - --addr https://";
    String port = ":" + nexus.address().getPort();
    assertThat(shell.run(login + "localhost" + port).err()).contains("failed the TLS handshake");
    assertThat(shell.run(login + "127.0.0.1" + port + " --server-ca ca.pem").err())
        .contains("failed the TLS handshake", "127.0.0.1 found");
    assertThat(nexus.authorizations).isEmpty();

    assertThat(shell.run(login + "localhost" + port + " --server-ca ca.pem").exitCode()).isZero();
    assertThat(shell.run("whoami").exitCode()).isZero();

    shell.environment.put("SSL_CERT_FILE", home.resolve("ca.pem").toString());
    assertThat(shell.run("login --jwt-file - --server-ca=").exitCode()).isZero();
    assertThat(config).content().doesNotContain("ca.pem");
    assertThat(shell.run("whoami").exitCode()).isZero();
    assertThat(shell.run("tenant spire-entries acme").err()).contains("needs the cluster's trust domain");
  }

  @Test
  void contextCanUseSvidFiles() throws Exception {
    login(nexus, "");
    try (
        FakeNexus mutual = FakeNexus.started().respond(Routes.WHOAMI, 200,
            "{'spiffeId':'x','method':'certificate','roles':[]}");
        SvidSource source = FakeNexus.AUTHORITY.svidSource(SpiffeId.parse("spiffe://spike.ist/web"))) {
      Identity svid = source.current();
      writePem("svid.pem", "CERTIFICATE", svid.chain().getFirst().getEncoded());
      writePem("key.pem", "PRIVATE KEY", svid.key().getEncoded());
      shell.run("context set default --svid-cert svid.pem --svid-key key.pem --addr " + mutual.address());
      shell.directory = home.resolve(".config");

      assertThat(shell.run("whoami").out()).contains("certificate");
      assertThat(mutual.authorizations).containsExactly("null");
      assertThat(shell.run("login").err()).contains("uses an SVID");
    }
  }

  @Test
  void loginRejectsServerOutsideTrustRoot() {
    assertThat(login(nexus, " --trust-root spike.ist/other").err()).contains("is not an expected peer identity");
    assertThat(nexus.requests).isEmpty();
    assertThat(config).doesNotExist();
  }

  @Test
  void trustDomainVariableDoesNotReplaceTrustRootOfContext() {
    shell.environment.put("SPIKE_TRUST_DOMAIN", "other.example");
    assertThat(login(nexus, " --trust-root spike.ist").exitCode()).isZero();
    assertThat(shell.run("whoami").exitCode()).isZero();

    shell.run("context set default --trust-root spike.ist/other");
    shell.environment.put("SPIKE_TRUST_DOMAIN", "spike.ist");
    shell.environment.put("SPIKE_TOKEN", "from-env");
    assertThat(shell.run("whoami").err()).contains("is not an expected peer identity");
  }

  @Test
  void expiredTokenSuggestsLogin() {
    login(nexus, "");
    nexus.respond("/v1/store/secrets?action=get", 401, "{}", Headers.MESSAGE, "invalid token: expired",
        Headers.CAUSE, "invalid-token");

    for (String command : new String[]{"secret get a", "run a -- true"}) {
      Result result = shell.run(command);
      assertThat(result.exitCode()).isEqualTo(ExitCode.DENIED);
      assertThat(result.err()).contains("invalid token: expired", "run 'spike login'");
    }
  }

  @Test
  void rejectedLoginShowsReasonAndStoresNothing() {
    nexus.respond(Routes.LOGIN, 401, "{}", Headers.MESSAGE, "wrong audience");

    Result result = login(nexus, "");

    assertThat(result.exitCode()).isEqualTo(ExitCode.DENIED);
    assertThat(result.err()).contains("Login rejected", "wrong audience");
    assertThat(config).doesNotExist();
  }

  @ParameterizedTest
  @CsvSource({"200, 0, false", "400, 0, true", "500, 2, true"})
  void logoutDeletesTokenAndReportsFailedRevocation(int status, int exitCode, boolean stillValid) {
    login(nexus, "");
    nexus.respond(Routes.LOGOUT, status, "{}");

    Result result = shell.run("logout");

    assertThat(result.exitCode()).isEqualTo(exitCode);
    assertThat(result.err().contains("not revoked")).isEqualTo(stillValid);
    assertThat(nexus.authorizations).last().isEqualTo("Bearer t0k3n");
    assertThat(tokens).doesNotExist();
  }

  @Test
  void corruptOrWorldReadableConfigFilesFailOnlyCommandsUsingThem() throws IOException {
    login(nexus, "");
    Files.writeString(tokens, "{\"default\": t0k3n}");
    assertThat(shell.run("whoami").err()).contains("is damaged").doesNotContain("t0k3n");
    Files.setPosixFilePermissions(tokens, PosixFilePermissions.fromString("rw-r--r--"));
    assertThat(shell.run("whoami").err()).contains("chmod 600");
    Files.writeString(config, Files.readString(config).replace("issuer", "isuer"));
    assertThat(shell.run("whoami").err()).contains(config.toString(), "unknown field 'isuer'");

    shell.environment
        .putAll(Map.of("SPIKE_ADDR", nexus.address().toString(), "SPIKE_CA_BUNDLE", "ca.pem", "SPIKE_TOKEN", "t"));
    assertThat(shell.run("whoami").exitCode()).isZero();
  }

  @ParameterizedTest(name = "{0}")
  @CsvSource(delimiter = '|', quoteCharacter = '`', textBlock = """
      context set a --issuer i --ca-bundle ca.pem                         | has no address
      context set a --addr http://127.0.0.1:1 --socket unix:///a          | is not of the form https://host:port
      context set a --addr https://127.0.0.1:1                            | exactly one way to authenticate
      context set a --addr https://127.0.0.1:1 --issuer i --socket unix:///a | exactly one way to authenticate
      context set a --addr https://127.0.0.1:1 --svid-cert ca.pem --svid-key ca.pem | has no CA bundle
      context set a --addr https://127.0.0.1:1 --issuer i --ca-bundle ca.pem --server-ca ca.pem | can have --server-ca only
      context set a --addr https://127.0.0.1:1 --issuer i --ca-bundle no  | the file 'no' does not exist
      context set a --addr https://127.0.0.1:1 --socket unix:///a --role r | cannot have a tenant or role
      context set a --addr https://127.0.0.1:1 --socket /a                | needs a socket such as
      context set ../a --addr https://127.0.0.1:1 --socket unix:///a      | a context name must be
      context use a                                                       | there is no context 'a'
      context get                                                        | no context is current
      whoami --context a                                                  | there is no context 'a'
      --context a whoami                                                  | put --context after the command
      login                                                               | the first login needs --addr
      login --device --jwt-file -                                         | cannot be used with
      login --callback-port 65536                                         | must be between 0 and 65535
      login --addr https://127.0.0.1:1 --ca-bundle ca.pem --issuer i --jwt-file eyJa.b.c | takes a file name, not the JWT
      """)
  void invalidInputChangesNothing(String command, String message) {
    Result result = shell.run(command);

    assertThat(result.exitCode()).isEqualTo(ExitCode.USAGE);
    assertThat(result.err()).contains(message);
    assertThat(config).doesNotExist();
  }

  private Result login(FakeNexus server, String flags) {
    return shell.run("login --addr " + server.address() + " --ca-bundle ca.pem --issuer corp --jwt-file -" + flags);
  }

  /** The server that a successful command called. */
  private FakeNexus receiver(String command) {
    int before = nexus.requests.size();
    assertThat(shell.run(command).err()).isEmpty();
    return nexus.requests.size() > before ? nexus : other;
  }

  private void writePem(String name, String type, byte[] der) throws IOException {
    Files.writeString(home.resolve(name),
        "-----BEGIN " + type + "-----\n" + Base64.getMimeEncoder().encodeToString(der) + "\n-----END " + type
            + "-----\n");
  }
}
