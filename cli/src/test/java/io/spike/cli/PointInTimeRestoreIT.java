package io.spike.cli;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.spike.api.BlockIdRequest;
import io.spike.api.BlockLoginRequest;
import io.spike.api.ContinuousBackupStatus;
import io.spike.api.LoginRequest;
import io.spike.api.Position;
import io.spike.api.PutPolicyRequest;
import io.spike.api.RotateRequest;
import io.spike.api.Routes;
import io.spike.api.endpoint.AuthEndpoints;
import io.spike.cli.line.ExitCode;
import io.spike.client.SpikeClient;
import io.spike.nexus.restore.LaterRevocations;
import io.spike.store.EventStore;
import io.spike.store.backup.BackupFile;
import io.spike.store.restore.Rollback;
import io.spike.testkit.InProcessCluster;
import java.io.IOException;
import java.io.InputStream;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.KeyPair;
import java.time.Duration;
import java.time.Instant;
import java.util.Arrays;
import java.util.Base64;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.function.Consumer;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.assertj.core.api.SoftAssertions;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.io.TempDir;

/** Takes access away after a point, restores to that point, and asks the restored cluster who gets in. */
@Tag("faults")
@SuppressWarnings("NullAway.Init")
class PointInTimeRestoreIT {

  private static final String RESTORER = "spike/pilot/role/restore";
  private static final String DB = "tenants/acme/db";
  private static final String ROLES = "auth/approle/role/";

  @RegisterExtension
  static final FakeNexus fake = new FakeNexus();
  @TempDir
  static Path directory;
  private static KeyPair providerKey;
  private static Instant point;
  private static String mistake;
  private static final Map<String, String> secretIds = new HashMap<>();
  private static final Map<String, String> tokens = new HashMap<>();

  @BeforeAll
  static void recordHistory() throws Exception {
    providerKey = TestJwts.generateKey();
    Path target = Files.createDirectory(directory.resolve("target"));
    try (RealNexus nexus = new RealNexus(directory.resolve("original"),
        Map.of("SPIKE_NEXUS_BACKUP_TARGET", target.toString(), "SPIKE_BACKUP_CONTINUOUS", "true"), true)) {
      nexus.exportShard(directory.resolve("old"));
      grantAccess(nexus);
      awaitShipped(nexus);
      point = Instant.now();
      nexus.run("secret put " + DB + " password=wrong");
      Position first = position(nexus);
      nexus.admin.deletePolicy("needed", OptionalLong.empty());
      nexus.callVault("DELETE", ROLES + "needed", "");
      mistake = first + "-" + position(nexus);
      revokeAccess(nexus);
      nexus.run("operator backup save " + directory.resolve("reversible.backup"));
      nexus.admin.tenants().erase("gone");
      nexus.admin.rotate(RotateRequest.root(false));
      nexus.exportShard(directory.resolve("new"));
      InProcessCluster.await("keys are rewrapped", () -> !nexus.admin.log(0, 0, "KeysRewrapped").entries().isEmpty());
      awaitShipped(nexus);
      nexus.run("operator backup save " + directory.resolve("irreversible.backup"));
    }
  }

  private static void grantAccess(RealNexus nexus) throws Exception {
    for (String path : List.of("acme/db", "acme/leaked", "acme/bound", "gone/db", "paused/db")) {
      nexus.run("secret put tenants/" + path + " password=right");
    }
    List.of("leaver", "needed", "narrowed").forEach(name -> putPolicy(nexus, name, "^tenants/acme/.*$"));
    List.of("widened", "moved").forEach(name -> putPolicy(nexus, name, "^tenants/acme/bound$"));
    nexus.callVault("POST", "sys/auth/retired", "{'type':'approle'}");
    nexus.callVault("POST", "auth/retired/role/stolen", "{}");
    nexus.callVault("POST", "sys/auth/approle", "{'type':'approle'}");
    for (String role : List.of("blocked", "needed", "removed", "recreated", "revoked", "used", "cutoff", "logout")) {
      nexus.callVault("POST", ROLES + role, "{'role_id':'" + role + "','token_type':'service','secret_id_num_uses':"
          + (role.equals("used") ? 3 : 0) + "}");
      secretIds.put(role, nexus.run("auth secret-id create approle " + role).out().strip());
      tokens.put(role, logIn(nexus, role).body().replaceFirst("(?s).*\"client_token\":\"([^\"]+)\".*", "$1"));
    }
    applyIssuer(nexus, "spike", "payer");
    nexus.run("policy create --name pay --group sso:pay --path-pattern ^tenants/acme/db$ --permissions read");
    tokens.put("member", logIn(nexus, "default", "ann", "ann", "pay"));
    tokens.put("payer", logIn(nexus, "payer", "ann", "ann", "pay"));
  }

  private static void applyIssuer(RealNexus nexus, String audiences, String... payRoles) throws IOException {
    String roles = Stream.of(payRoles)
        .map(role -> "  - {name: %s, spiffeId: '/%s/{sub}', boundClaims: {groups: [pay]}}".formatted(role, role))
        .collect(Collectors.joining("\n"));
    Path issuer = Files.writeString(directory.resolve("sso.yaml"), """
        name: sso
        issuer: https://sso.invalid
        audiences: [%s]
        subjectClaim: email
        keys: "-----BEGIN PUBLIC KEY-----%s-----END PUBLIC KEY-----"
        roles:
          - {name: default, spiffeId: "/user/{sub}", groupsClaim: groups}
        %s
        """.formatted(audiences, Base64.getEncoder().encodeToString(providerKey.getPublic().getEncoded()), roles));
    nexus.run("auth issuer apply --yes --file " + issuer);
  }

  private static void revokeAccess(RealNexus nexus) throws Exception {
    nexus.admin.deletePolicy("leaver", OptionalLong.empty());
    putPolicy(nexus, "narrowed", "^tenants/acme/bound$");
    putPolicy(nexus, "widened", "^tenants/.*$");
    putPolicy(nexus, "moved", "^tenants/acme/db$");
    nexus.admin.call(AuthEndpoints.BLOCK, new BlockLoginRequest("", "retired", "stolen"));
    nexus.callVault("DELETE", "sys/auth/retired", "");
    nexus.callVault("DELETE", ROLES + "removed", "");
    nexus.callVault("DELETE", ROLES + "recreated", "");
    nexus.callVault("POST", ROLES + "recreated",
        "{'role_id':'recreated','token_type':'service','secret_id_num_uses':1}");
    nexus.callVault("POST", ROLES + "revoked/secret-id/destroy", "{'secret_id':'" + secretIds.get("revoked") + "'}");
    logIn(nexus, "used");
    nexus.sendVault("POST", "auth/token/revoke-self", "", token("logout"));
    logIn(nexus, "default", "ann", "ann", "other");
    logIn(nexus, "default", "bob", "bob", "pay");
    nexus.admin.destroy("tenants/acme/leaked", List.of(1L));
    nexus.run("auth role update approle used --token-creation deny", "auth issuer update sso --expiry-claim warnafter");
    nexus.admin.call(AuthEndpoints.BLOCK_ID, new BlockIdRequest("person:leaver", ""));
    nexus.run("auth block approle:blocked", "auth block sso:bob@example.org", "auth revoke-tokens approle:cutoff",
        "auth revoke-tokens spiffe://spike.ist/leaver", "tenant suspend paused",
        "secret put tenants/acme/bound password=new --type workload --spiffe-id spiffe://spike.ist/narrowed");
  }

  @Test
  void mistakeIsUndoneWhileRevocationsAndErasuresStayInForce() throws Exception {
    String flags = "--from " + directory.resolve("target") + " --to " + point
        + " --shard old --shard new --except " + mistake;
    try (RealNexus nexus = new RealNexus(directory.resolve("restored"), Map.of(), false)) {
      interruptUpload(nexus, flags);
      Shell.Result result = restore(nexus.shell(RESTORER), flags);
      assertThat(result.exitCode()).as(result.err()).isEqualTo(ExitCode.CHANGES);
      assertThat(result.err())
          .contains("resuming the upload", "root key: its rotation is undone",
              "policy moved of the system tenant: changed", "incident 1 of the system tenant: is lost")
          .doesNotContain("widened", "could not be reapplied");
      assertThat(result.out()).contains("root epoch 1");
      assertThat(directory).isDirectoryNotContaining("glob:**spike-restore-*");
      unseal(nexus);

      assertThat(nexus.run("secret get " + DB).out()).contains("right");
      assertThat(List.of("leaver", "needed", "narrowed", "widened", "moved"))
          .filteredOn(reader -> canRead(nexus, reader, DB)).containsExactly("needed");
      assertThat(List.of("needed", "narrowed")).filteredOn(reader -> canRead(nexus, reader, "tenants/acme/bound"))
          .containsExactly("narrowed");
      assertThat(secretIds.keySet()).filteredOn(role -> logIn(nexus, role).statusCode() == 200)
          .containsExactlyInAnyOrder("needed", "used", "cutoff", "logout");
      assertThat(logIn(nexus, "used").statusCode()).isEqualTo(400);
      assertThat(tokens.keySet()).filteredOn(name -> get(nexus, "auth/token/lookup-self", name) == 200)
          .containsExactlyInAnyOrder("needed", "revoked", "used", "member");
      assertThat(get(nexus, "acme/secret/data/db", "member")).isEqualTo(403);
      assertThatThrownBy(() -> logIn(nexus, "default", "bob", "robert", "pay")).hasMessageContaining("blocked");
      assertThat(nexus.run("auth issuer list").out()).doesNotContain("retired");
      assertThat(nexus.run("auth issuer create retired --approle", "auth issuer get retired -f json").out())
          .as("a block outlives its issuer").contains("stolen");
      assertThat(nexus.shell("person/leaver").run("secret get " + DB).err()).contains("is blocked");
      assertThat(nexus.sendVault("POST", "auth/token/create", "{}", token("used")).statusCode()).isEqualTo(403);
      assertThat(nexus.run("auth issuer get sso").out()).contains("warnafter");
      assertThat(nexus.shell().run("secret get tenants/paused/db").err()).contains("suspended");
      assertThat(nexus.shell().run("secret get tenants/gone/db").err()).contains("erased");
      assertThat(nexus.shell().run("secret get tenants/acme/leaked").exitCode()).isEqualTo(ExitCode.NOT_FOUND);
      assertThat(nexus.sendVault("GET", "acme/secret/metadata/leaked", "", "").body()).contains("\"destroyed\":true");
      assertThat(nexus.run("audit query --kind PolicyDeleted -f json").out()).contains("backup-restore",
          "restore: repeats 1.");
    }
  }

  /** Leaves the cluster with only the first chunk. */
  private static void interruptUpload(RealNexus nexus, String flags) throws Exception {
    try (InputStream file = Files.newInputStream(failUpload(flags));
        SpikeClient client = nexus.client(RESTORER)) {
      BackupFile.read(file, (chunk, bytes) -> {
        if (chunk.number() == 0)
          client.backups().restore(bytes);
      });
    }
  }

  @Test
  void leaverStaysOutWithoutAnyOption() throws Exception {
    try (RealNexus nexus = new RealNexus(directory.resolve("plain"), Map.of(), false)) {
      restore(nexus.shell(RESTORER), "reversible.backup --shard old --to " + point);
      unseal(nexus);

      assertThat(canRead(nexus, "leaver", DB)).isFalse();
      assertThat(nexus.shell().run("secret get tenants/acme/leaked").exitCode()).isEqualTo(ExitCode.NOT_FOUND);
    }
  }

  @Test
  void refusesToReviveErasedData() {
    assertThat(restore(fake.shell(), "irreversible.backup --shard old --shard new --to " + point).err())
        .contains("or use --from");
    assertThat(restore(fake.shell(), "--from " + directory.resolve("target") + " --shard new --to " + point).err())
        .contains("nothing was restored", "shards of root epoch 1");
  }

  @Test
  void restoreThatNeedsRepairOffersNoShortcut(@TempDir Path temp) {
    fake.respond(Routes.BACKUP_RESTORE, 400, "{}");
    String flags = "--from " + directory.resolve("target") + " --shard old --shard new --temp-dir " + temp;

    assertThat(restore(fake.shell(), flags + " --to " + point).err()).contains("run this command again")
        .doesNotContain("restore --unsigned");
  }

  @Test
  void keptFileIsReplacedIfDamagedOrOfAnotherRestore(@TempDir Path temp) throws Exception {
    String flags = "reversible.backup --shard old --to " + point + " --temp-dir " + temp;
    Path kept = failUpload(flags);
    SoftAssertions softly = new SoftAssertions();
    for (byte[] content : List.of(Arrays.copyOf(Files.readAllBytes(kept), (int) Files.size(kept) - 1),
        Files.readAllBytes(directory.resolve("reversible.backup")))) {
      Files.write(kept, content);
      softly.assertThat(Arrays.equals(Files.readAllBytes(failUpload(flags)), content)).as("is reused").isFalse();
    }
    softly.assertAll();
  }

  @Test
  void rehearsalBeforeTenantKeyRotationAccountsForOverwrittenRevocations(@TempDir Path temp) throws Exception {
    Path target = Files.createDirectory(temp.resolve("target"));
    String flags = "--from " + target + " --shard rehearsal --temp-dir " + temp;
    String token;
    try (RealNexus nexus = new RealNexus(temp.resolve("original"),
        Map.of("SPIKE_NEXUS_BACKUP_TARGET", target.toString(), "SPIKE_BACKUP_CONTINUOUS", "true"), true);
        SpikeClient pilot = nexus.client("spike/pilot/scope/tenants/acme")) {
      nexus.exportShard(directory.resolve("rehearsal"));
      Consumer<List<String>> putTenantPolicy = permissions -> pilot.putPolicy(new PutPolicyRequest("own",
          "^spiffe://spike\\.ist/tenant/acme/web$", "^tenants/acme/db$", permissions, OptionalLong.empty()));
      nexus.run("secret put " + DB + " password=right", "secret put tenants/acme/rotated key=a",
          "secret put tenants/acme/derived url=a", "tenant create paused",
          "secret rotation set tenants/acme/rotated --key key --derive tenants/acme/derived#url=x{{key|raw}}");
      putTenantPolicy.accept(List.of("read", "write"));
      putPolicy(nexus, "back", "^tenants/acme/db$");
      putPolicy(nexus, "reused", "^tenants/acme/db$");
      applyIssuer(nexus, "spike, other", "payer", "auditor");
      token = logIn(nexus, "auditor", "ann", "ann", "pay");
      awaitShipped(nexus);
      flags += " --to " + Instant.now();

      logIn(nexus, "default", "ann", "ann", "other");
      Position first = position(nexus);
      nexus.run("secret put " + DB + " password=wrong");
      applyIssuer(nexus, "spike, other", "payer");
      flags += " --except " + first.epoch() + "." + (first.sequence() + 1) + "-" + position(nexus);
      logIn(nexus, "default", "ann", "ann", "pay");
      nexus.admin.deletePolicy("reused", OptionalLong.empty());
      putPolicy(nexus, "reused", "^tenants/acme/other$");
      nexus.admin.deletePolicy("back", OptionalLong.empty());
      putPolicy(nexus, "back", "^tenants/acme/db$");
      applyIssuer(nexus, "spike", "payer");
      applyIssuer(nexus, "spike, other", "payer");
      putTenantPolicy.accept(List.of("read"));
      logIn(nexus, "default", "bob", "bob", "pay");
      String binding = " a=b --type workload --spiffe-id spiffe://spike.ist/web";
      nexus.run("auth block sso:bob@example.org", "auth unblock sso:bob@example.org",
          "secret rotation delete tenants/acme/rotated --force", "secret put tenants/acme/rotated" + binding,
          "secret put tenants/acme/derived" + binding, "tenant suspend paused", "tenant resume paused",
          "operator rotate tenant acme");
      InProcessCluster.await("the key is retired",
          () -> !nexus.admin.log(0, 0, "TenantKeyRetired").entries().isEmpty());
      awaitShipped(nexus);
    }

    SoftAssertions softly = new SoftAssertions();
    String plan = restore(fake.shell(), flags + " --dry-run").err();
    softly.assertThat(plan).contains("its key rotation is undone", "rotated of tenant acme: a rotation rule",
        "derived of tenant acme: a rotation rule", "audiences: access revoked, and granted again", "lost role auditor");
    for (String object : List.of("policy back", "tenant paused", "login bob")) {
      Matcher advice = Pattern.compile(object + ".*granted again at .*; add( --except \\S+) to keep").matcher(plan);
      if (advice.find())
        flags += advice.group(1);
      else
        softly.fail(object + " is not listed");
    }
    try (RealNexus nexus = new RealNexus(temp.resolve("restored"), Map.of(), false)) {
      Shell.Result result = restore(nexus.shell(RESTORER), flags + " --rehearsal");
      assertThat(result.exitCode()).as(result.err()).isEqualTo(ExitCode.CHANGES);
      unseal(nexus, "rehearsal");
      softly.assertThat(result.err()).containsOnlyOnce("granted again").contains("tenant paused: suspended");
      softly.assertThat(nexus.admin.cluster().rehearsal()).as("is a rehearsal").isTrue();
      softly.assertThat(nexus.run("secret get " + DB).out()).contains("right");
      softly.assertThat(canRead(nexus, "reused", DB)).as("the policy whose name was reused applies").isFalse();
      softly.assertThat(canRead(nexus, "back", DB)).as("the policy applies").isFalse();
      softly.assertThatThrownBy(() -> logIn(nexus, "default", "bob", "bob", "pay")).hasMessageContaining("blocked");
      softly.assertThat(nexus.sendVault("GET", "auth/token/lookup-self", "", token).statusCode()).isEqualTo(403);
      softly.assertThat(nexus.shell().run("tenant close acme").err()).contains("policies that an operator wrote");
    }
    softly.assertAll();
  }

  @Test
  void revocationsDoNotDependOnWhenTheRestoreRuns(@TempDir Path temp) throws Exception {
    try (RealNexus nexus = new RealNexus(temp);
        EventStore earlier = EventStore.open(temp.resolve("earlier"));
        EventStore latest = EventStore.open(temp.resolve("latest"))) {
      nexus.run("tenant create acme --closed true");
      for (String time : List.of("1h", "0s")) {
        nexus.run("tenant break-glass acme --reason test --for " + time, "operator backup save " + temp.resolve(time));
        try (InputStream file = Files.newInputStream(temp.resolve(time))) {
          BackupFile.read(file, (_, chunk) -> (time.equals("1h") ? earlier : latest).log().load(chunk));
        }
      }
      assertThat(LaterRevocations.find(new Rollback(latest, earlier, earlier.state().sequence()), _ -> false,
          Instant.now().plus(Duration.ofDays(1)))).singleElement().asString().contains("grant to operators ended");
    }
  }

  /** Returns the file that the command keeps. */
  private static Path failUpload(String flags) {
    fake.respond(Routes.BACKUP_RESTORE, 400, "{}");
    Shell.Result failed = restore(fake.shell(), flags);
    assertThat(failed.err()).contains("run this command again");
    return Path.of(failed.err().replaceFirst("(?s).* (\\S+spike-restore-\\w+\\.backup).*", "$1"));
  }

  private static Shell.Result restore(Shell shell, String flags) {
    shell.directory = directory;
    return shell.run("operator backup restore --yes " + flags);
  }

  private static void unseal(RealNexus nexus) throws IOException {
    unseal(nexus, "old");
  }

  private static void unseal(RealNexus nexus, String shard) throws IOException {
    Shell shell = nexus.shell(RESTORER);
    shell.input = Files.readAllBytes(directory.resolve(shard));
    assertThat(shell.run("operator restore").exitCode()).isZero();
    InProcessCluster.await("it serves", () -> nexus.shell().run("secret get " + DB).exitCode() == 0);
  }

  private static Position position(RealNexus nexus) {
    nexus.admin.audit().storage();
    return Objects.requireNonNull(nexus.admin.position());
  }

  private static void awaitShipped(RealNexus nexus) {
    long end = position(nexus).sequence();
    nexus.run("secret put marker key=value");
    InProcessCluster.await("the changes are safe", () -> Optional.ofNullable(nexus.admin.cluster().continuousBackup())
        .map(ContinuousBackupStatus::safePosition).filter(safe -> safe.sequence() > end).isPresent());
  }

  private static void putPolicy(RealNexus nexus, String reader, String paths) {
    nexus.admin.putPolicy(new PutPolicyRequest(reader, "^spiffe://spike\\.ist/" + reader + "$", paths, List.of("read"),
        OptionalLong.empty()));
  }

  private static boolean canRead(RealNexus nexus, String reader, String path) {
    return nexus.shell(reader).run("secret get " + path).exitCode() == 0;
  }

  private static String token(String name) {
    return Objects.requireNonNull(tokens.get(name));
  }

  private static int get(RealNexus nexus, String path, String tokenName) {
    return nexus.sendVault("GET", path, "", token(tokenName)).statusCode();
  }

  private static HttpResponse<String> logIn(RealNexus nexus, String role) {
    return nexus.sendVault("POST", "auth/approle/login",
        "{'role_id':'" + role + "','secret_id':'" + secretIds.get(role) + "'}", "");
  }

  private static String logIn(RealNexus nexus, String role, String account, String name, String group)
      throws Exception {
    String jwt = TestJwts.sign(providerKey, Map.of("iss", "https://sso.invalid", "aud", "spike", "sub", account,
        "email", name + "@example.org", "email_verified", true, "groups", List.of(group)));
    return nexus.admin.login(new LoginRequest("", "sso", role, jwt)).token();
  }
}
