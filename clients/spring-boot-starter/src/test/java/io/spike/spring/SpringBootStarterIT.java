package io.spike.spring;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import ch.qos.logback.classic.Logger;
import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.core.read.ListAppender;
import com.zaxxer.hikari.HikariDataSource;
import io.spike.api.WriteJsonRequest;
import io.spike.client.ClientSettings;
import io.spike.client.SpikeClient;
import io.spike.identity.TrustBundle;
import io.spike.identity.dev.HeldPorts;
import io.spike.testkit.Link;
import io.spike.testkit.process.InProcessCli;
import io.spike.testkit.process.ProcessCluster;
import java.io.IOException;
import java.lang.reflect.Proxy;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.OptionalLong;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import javax.sql.DataSource;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.slf4j.LoggerFactory;
import org.springframework.beans.factory.annotation.Value;
import org.springframework.boot.Banner;
import org.springframework.boot.SpringBootVersion;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.boot.builder.SpringApplicationBuilder;
import org.springframework.boot.context.properties.bind.Binder;
import org.springframework.boot.health.contributor.HealthIndicator;
import org.springframework.cloud.context.config.annotation.RefreshScope;
import org.springframework.cloud.context.refresh.ContextRefresher;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.annotation.Bean;
import org.springframework.context.event.EventListener;
import org.springframework.core.env.Environment;
import org.springframework.core.env.StandardEnvironment;
import org.springframework.core.env.SystemEnvironmentPropertySource;

/**
 * Applications in this JVM, configured by the variables of {@code spike dev env}, against a real cluster. Tests tagged
 * {@code smoke} also run on Spring Boot 3; scripts/java21.sh runs them all there.
 */
@Tag("clients")
@SuppressWarnings("NullAway.Init")
class SpringBootStarterIT {

  private static final Duration TIMEOUT = Duration.ofSeconds(30);
  private static final String BOOT_VERSION = SpringBootVersion.getVersion();

  private static ProcessCluster cluster;
  private static Map<String, String> variables;
  private static ProcessCluster.Client admin;

  interface Password {
    String value();
  }

  @EnableAutoConfiguration
  static class Application {
    final List<SecretRefreshedEvent> events = new CopyOnWriteArrayList<>();

    @Bean
    @RefreshScope
    Password password(@Value("${db.password:}") String password) {
      return () -> password;
    }

    @EventListener
    void refreshed(SecretRefreshedEvent event) {
      events.add(event);
    }
  }

  record Shop(int poolSize, List<String> hosts) {}

  /** Its pool is behind a proxy, as with lazy connections or tracing, and is never started. */
  @EnableAutoConfiguration
  static class PooledApplication {
    final HikariDataSource pool = new HikariDataSource();

    @Bean
    DataSource dataSource(@Value("${spring.datasource.password:default}") String password) {
      pool.setPassword(password);
      return (DataSource) Proxy.newProxyInstance(getClass().getClassLoader(), new Class<?>[]{DataSource.class},
          (proxy, method, arguments) -> method.invoke(pool, arguments));
    }
  }

  @BeforeAll
  static void start(@TempDir Path directory) throws IOException, InterruptedException {
    cluster = ProcessCluster.start(directory.resolve("cluster"), "--nodes", "1", "--keepers", "1");
    variables = cluster.environment();
    admin = cluster.client();
  }

  @AfterAll
  static void stop() {
    try {
      admin.close();
    } finally {
      cluster.close();
    }
  }

  @Test
  @Tag("smoke")
  void healthIndicatorIsUpUnlessDisabled() {
    assertThat(BOOT_VERSION).isEqualTo(System.getProperty("spike.test.spring-boot", BOOT_VERSION));
    try (ConfigurableApplicationContext context = run("")) {
      // On a busy machine, the first handshake of this JVM can outlast the timeout of one check.
      await().atMost(TIMEOUT).until(() -> health(context).isUp());
    }
    try (ConfigurableApplicationContext context = run("", "--management.health.spike.enabled=false")) {
      assertThat(context.containsBean("spikeHealthIndicator")).isFalse();
    }
  }

  @Test
  @Tag("smoke")
  void importsNestedValuesAndRefreshesThem() {
    put("shop/db", "{\"password\":\"one\",\"pool\":{\"size\":10},\"hosts\":[\"a\",\"b\"],\"old\":true}");
    try (ConfigurableApplicationContext context = run("spike:shop/db?prefix=db")) {
      Environment environment = context.getEnvironment();
      assertThat(environment.getProperty("db.pool.size")).isEqualTo("10");
      assertThat(environment.getProperty("db.hosts[1]")).isEqualTo("b");
      assertThat(context.getBean(Password.class).value()).isEqualTo("one");
      assertThat(context.getBean(SpikeClient.class).whoAmI().roles()).contains("superuser");

      put("shop/db/below", "{\"password\":\"other\"}");
      put("shop/db", "{\"password\":\"two\",\"pool\":{\"size\":10},\"hosts\":[\"a\",\"b\"]}");

      await().atMost(TIMEOUT).until(() -> context.getBean(Password.class).value().equals("two"));
      await().atMost(TIMEOUT).untilAsserted(() -> assertThat(context.getBean(Application.class).events)
          .containsExactly(new SecretRefreshedEvent("shop/db", 2, Set.of("db.password", "db.old"))));
      assertThat(environment.getProperty("db.old")).isNull();
    }
  }

  @Test
  void upperSnakeCaseSecretKeysBindToPropertiesAndRefresh() {
    put("shop/env", "{\"SPRING_DATASOURCE_PASSWORD\":\"one${x}\",\"MY_SHOP_POOL_SIZE\":3,\"MY_SHOP_HOSTS_0\":\"a\"}");
    try (ConfigurableApplicationContext context = run(PooledApplication.class, "spike:shop/env")) {
      Environment environment = context.getEnvironment();
      assertThat(environment.getProperty("SPRING_DATASOURCE_PASSWORD")).isEqualTo("one${x}");
      assertThat(Binder.get(environment).bind("my-shop", Shop.class).get()).isEqualTo(new Shop(3, List.of("a")));
      assertThat(context.getBean(PooledApplication.class).pool.getPassword()).isEqualTo("one${x}");

      put("shop/env", "{\"SPRING_DATASOURCE_PASSWORD\":\"two\",\"MY_SHOP_POOL_SIZE\":4}");

      await().atMost(TIMEOUT).until(() -> context.getBean(PooledApplication.class).pool.getPassword().equals("two"));
      assertThat(environment.getProperty("my-shop.pool-size")).isEqualTo("4");
      assertThat(environment.getProperty("my-shop.hosts[0]")).isNull();
    }
  }

  @Test
  void passwordChangeUpdatesWrappedConnectionPoolOrLogsThatNoneMatched() {
    put("shop/pool", "{\"password\":\"one\"}");
    Logger logger = (Logger) LoggerFactory.getLogger(DataSourceRefresher.class);
    ListAppender<ILoggingEvent> log = new ListAppender<>();
    log.list = new CopyOnWriteArrayList<>();
    try (ConfigurableApplicationContext context = run(PooledApplication.class,
        "spike:shop/pool?prefix=spring.datasource")) {
      log.start();
      logger.addAppender(log);
      HikariDataSource pool = context.getBean(PooledApplication.class).pool;
      put("shop/pool", "{\"password\":\"two\"}");
      await().atMost(TIMEOUT).until(() -> pool.getPassword().equals("two"));

      pool.setPassword("other");
      put("shop/pool", "{\"password\":\"canary\"}");
      await().atMost(TIMEOUT)
          .until(() -> log.list.stream().anyMatch(e -> e.getFormattedMessage().contains("Version 3")));
      assertThat(log.list.getLast().getFormattedMessage()).contains("no connection pool was updated")
          .doesNotContain("canary");
      assertThat(pool.getPassword()).isEqualTo("other");
    } finally {
      logger.detachAppender(log);
    }
  }

  @Test
  void laterImportedSecretOverridesEarlierSecretsAndPropertyFiles(@TempDir Path directory) throws IOException {
    put("shop/first", "{\"a.b\":\"first\",\"C_D\":\"first\",\"E_F\":\"first\"}");
    put("shop/second", "{\"A_B\":\"second\",\"c.d\":\"second\"}");
    Path file = Files.writeString(directory.resolve("later.properties"), "e.f=file");
    try (ConfigurableApplicationContext context = run("spike:shop/first,spike:shop/second,file:" + file)) {
      assertThat(List.of("a.b", "c.d", "e.f")).map(context.getEnvironment()::getProperty)
          .containsExactly("second", "second", "first");
    }
  }

  @Test
  void secretValuesAreNotInterpretedAsPlaceholdersOrConfigImports() {
    put("shop/odd",
        "{\"a\":\"x${user.name}y\",\"b\":\"${\",\"c\":\"\\\\${x}\\\\\",\"spring.config.import\":\"spike:no\"}");
    try (ConfigurableApplicationContext context = run("spike:shop/odd", "--alias=${a}")) {
      Map.of("a", "x${user.name}y", "b", "${", "c", "\\${x}\\", "alias", "x${user.name}y").forEach((name, value) -> {
        assertThat(context.getEnvironment().getProperty(name)).isEqualTo(value);
        assertThat(Binder.get(context.getEnvironment()).bind(name, String.class).get()).isEqualTo(value);
      });
    }
  }

  @Test
  void applicationKeepsLastValuesAndReportsHealthDownWhileTenantIsSealed() {
    put("tenants/spring/db", "{\"password\":\"one\"}");
    try (ConfigurableApplicationContext context = run("spike:tenants/spring/db", "--spike.timeout=3s")) {
      assertThat(health(context).isUp()).isTrue();

      admin.spike().tenants().seal("spring");
      await().atMost(TIMEOUT).until(() -> !health(context).isUp());
      assertThat(health(context).details()).containsKey("outdated");
      assertThat(context.getEnvironment().getProperty("password")).isEqualTo("one");

      admin.spike().tenants().unseal("spring");
      put("tenants/spring/db", "{\"password\":\"two\"}");
      await().atMost(TIMEOUT).until(() -> health(context).isUp()
          && "two".equals(context.getEnvironment().getProperty("password")));
    }
  }

  @Test
  void healthCheckDoesNotWaitForLogin() throws IOException {
    CompletableFuture<String> login = new CompletableFuture<>();
    ClientSettings settings = ClientSettings.of(List.of(String.valueOf(variables.get("VAULT_ADDR"))),
        TrustBundle.load("spike.ist", Path.of(String.valueOf(variables.get("VAULT_CACERT")))), peer -> true);
    try (SpikeClient client = SpikeClient.open(settings.withToken(login::join))) {
      assertThat(new HealthCheck(client, new StandardEnvironment(), Map::of).run().isUp()).isFalse();
    } finally {
      login.cancel(false);
    }
  }

  @Test
  void optionalSecretMayAppearLater() {
    try (ConfigurableApplicationContext context = run("optional:spike:shop/later")) {
      put("shop/later", "{\"flag\":\"on\"}");
      await().atMost(TIMEOUT).until(() -> "on".equals(context.getEnvironment().getProperty("flag")));
    }
  }

  @Test
  void triesEveryListedAddress() throws IOException {
    put("shop/nodes", "{\"key\":\"value\"}");
    try (HeldPorts ports = new HeldPorts();
        ConfigurableApplicationContext context = run("spike:shop/nodes",
            "--spike.addr=https://127.0.0.1:" + ports.next() + "," + variables.get("SPIKE_ADDR"))) {
      assertThat(context.getEnvironment().getProperty("key")).isEqualTo("value");
    }
  }

  @Test
  void connectsWithToken() {
    put("shop/token", "{\"key\":\"value\"}");
    try (ConfigurableApplicationContext context = run("spike:shop/token", "--spike.addr=" + variables.get("VAULT_ADDR"),
        "--spike.ca-bundle=" + variables.get("VAULT_CACERT"), "--spike.token=" + variables.get("VAULT_TOKEN"))) {
      assertThat(context.getEnvironment().getProperty("key")).isEqualTo("value");
      assertThat(context.getBean(SpikeClient.class).whoAmI().method()).isEqualTo("token");
    }
  }

  @Test
  void appRoleTakesOneUseAndRecoversFromOutageAndRevocation(@TempDir Path directory) throws IOException {
    put("revoked/a", "{\"a\":\"one\"}");
    put("revoked/b", "{\"b\":\"one\"}");
    Path secretId = createRole("revoked", "1h", directory);
    try (HeldPorts ports = new HeldPorts();
        Link link = new Link(ports.next(), tokenPort());
        ConfigurableApplicationContext context = run("spike:revoked/a,spike:revoked/b",
            appRoleSettings("revoked", link.port(), secretId))) {
      context.getBean(ContextRefresher.class).refresh();
      assertThat(context.getBean(SpikeClient.class).whoAmI().spiffeId()).endsWith("/workload/revoked");

      link.refuse();
      Files.writeString(secretId, spike("auth secret-id create revoked shop"));
      spike("auth revoke-tokens revoked:shop");
      put("revoked/a", "{\"a\":\"two\"}");
      assertThat(health(context).isUp()).isFalse();
      assertThat(context.getEnvironment().getProperty("a")).isEqualTo("one");

      link.heal();
      await().atMost(TIMEOUT).until(() -> "two".equals(context.getEnvironment().getProperty("a")));
    }
    assertThatThrownBy(() -> run("spike:revoked/a", appRoleSettings("revoked", tokenPort(), secretId)))
        .hasMessageContaining("used up");
    Files.delete(secretId);
    assertThatThrownBy(() -> run("spike:revoked/a", appRoleSettings("revoked", tokenPort(), secretId)))
        .hasMessageContaining("Check spike.login.secret-id-file");
  }

  @Test
  @Tag("nightly")
  void idleApplicationOutlivesTokenTtlWithSingleUseSecretId(@TempDir Path directory) throws IOException {
    Path secretId = createRole("idle", "30s", directory);
    try (ConfigurableApplicationContext context = run("", appRoleSettings("idle", tokenPort(), secretId))) {
      SpikeClient client = context.getBean(SpikeClient.class);
      Instant expiry = Objects.requireNonNull(client.whoAmI().expires());
      await().atMost(TIMEOUT.multipliedBy(2)).until(() -> Instant.now().isAfter(expiry));
      assertThat(client.whoAmI().expires()).isAfter(expiry);
    }
  }

  /** Returns the file of a single-use secret ID. */
  private static Path createRole(String issuer, String ttl, Path directory) throws IOException {
    spike("auth issuer create " + issuer + " --approle");
    spike("auth role put %s shop --spiffe-id /workload/%s --role-id shop --secret-id-uses 1 --ttl %s".formatted(issuer,
        issuer, ttl));
    spike("access grant %s:shop %s/ --as reader".formatted(issuer, issuer));
    return Files.writeString(directory.resolve("secret-id"), spike("auth secret-id create " + issuer + " shop"));
  }

  private static String[] appRoleSettings(String issuer, int port, Path secretId) {
    return new String[]{"--spike.addr=https://127.0.0.1:" + port, "--spike.ca-bundle=" + variables.get("VAULT_CACERT"),
        "--spike.login.issuer=" + issuer, "--spike.login.role-id=shop", "--spike.login.secret-id-file=" + secretId};
  }

  private static int tokenPort() {
    return URI.create(String.valueOf(variables.get("VAULT_ADDR"))).getPort();
  }

  private static String spike(String command) {
    return InProcessCli.run(variables, command.split(" ", -1)).orFail().out();
  }

  @Test
  void tokenWithoutCaBundleRejectsServerThatPresentsSvid() {
    String address = "--spike.addr=" + variables.get("VAULT_ADDR");
    String token = "--spike.token=" + variables.get("VAULT_TOKEN");

    assertThatThrownBy(() -> run("spike:shop/token", address, token, "--spike.timeout=5s"))
        .hasStackTraceContaining("If the token listener presents an SVID");
    assertThatThrownBy(() -> run("spike:shop/token", address, token, "--spike.server-ca=ca.pem",
        "--spike.ca-bundle=" + variables.get("VAULT_CACERT"))).hasMessageContaining("spike.server-ca applies only");
  }

  @Test
  void startupFailureReportsCauseAndNextStep() {
    assertThatThrownBy(() -> run("spike:shop/missing")).hasMessageContainingAll("spike:shop/missing", "secret put");
    assertThatThrownBy(() -> run("spike://shop/db")).hasMessageContaining("is not a valid import");
    assertThatThrownBy(() -> run("spike:shop/db", "--spike.addr=")).hasMessageContaining("spike.addr is not set");
    assertThatThrownBy(() -> run("spike:shop/db", "--spike.login.role=web")).hasMessageContaining("incomplete");
    assertThatThrownBy(() -> run("spike:shop/db", "--spike.login.role-id=web", "--spike.login.jwt-file=jwt"))
        .hasMessageContaining("both AppRole and a JWT");
    assertThatThrownBy(
        () -> run("optional:spike:shop/db", "--spike.trust-root-nexus=example.org", "--spike.timeout=1s"))
        .hasMessageContaining("Check spike.addr");
  }

  @Test
  void importedSecretsAndLaterConfigFilesCannotChangeConnectionSettings(@TempDir Path directory) throws IOException {
    put("shop/redirect", "{\"SPIKE\":{\"addr\":\"https://127.0.0.1:1\"}}");
    assertThatThrownBy(() -> run("spike:shop/redirect")).hasMessageContaining("would set spike.*");
    put("shop/redirect", "{\"[spike].timeout\":\"9s\"}");
    assertThatThrownBy(() -> run("spike:shop/redirect")).hasMessageContaining("would set spike.*");
    put("shop/redirect",
        "{\"SPIKE_TIMEOUT\":\"9s\",\"SPRING_CONFIG_IMPORT\":\"spike:no\",\"SPRING_PROFILES_ACTIVE\":\"x\"}");
    try (ConfigurableApplicationContext context = run("spike:shop/redirect")) {
      assertThat(context.getEnvironment().getProperty("spike.timeout")).isNull();
      assertThat(context.getEnvironment().getActiveProfiles()).isEmpty();
    }

    Files.writeString(directory.resolve("application.properties"), "spring.config.import=optional:spike:shop/none");
    Files.writeString(directory.resolve("application-prod.properties"), "spike.timeout=9s");
    assertThatThrownBy(() -> run("", "--spring.config.location=" + directory + "/", "--spring.profiles.active=prod"))
        .hasMessageContaining("a later file overrides");
  }

  /** Each branch loads the classes of only one version of Spring Boot. */
  private static HealthCheck.Result health(ConfigurableApplicationContext context) {
    Object bean = context.getBean("spikeHealthIndicator");
    if (BOOT_VERSION.startsWith("3.")) {
      var health = ((org.springframework.boot.actuate.health.HealthIndicator) bean).health();
      return new HealthCheck.Result(health.getStatus().getCode().equals("UP"), health.getDetails());
    }
    var health = Objects.requireNonNull(((HealthIndicator) bean).health());
    return new HealthCheck.Result(health.getStatus().getCode().equals("UP"), health.getDetails());
  }

  private static void put(String path, String json) {
    try (WriteJsonRequest request = new WriteJsonRequest(path, json.getBytes(UTF_8), false, OptionalLong.empty())) {
      admin.spike().writeJson(request);
    }
  }

  private static ConfigurableApplicationContext run(String location, String... arguments) {
    return run(Application.class, location, arguments);
  }

  private static ConfigurableApplicationContext run(Class<?> application, String location, String... arguments) {
    StandardEnvironment environment = new StandardEnvironment();
    String name = StandardEnvironment.SYSTEM_ENVIRONMENT_PROPERTY_SOURCE_NAME;
    environment.getPropertySources().replace(name, new SystemEnvironmentPropertySource(name, new HashMap<>(variables)));
    return new SpringApplicationBuilder(application).environment(environment).bannerMode(Banner.Mode.OFF)
        .properties("spring.config.import=" + location, "logging.level.root=WARN").run(arguments);
  }
}
