package io.spike.rotator;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.spike.api.PutPolicyRequest;
import io.spike.api.Routes;
import io.spike.api.SecretDetails;
import io.spike.api.wire.RawJson;
import java.net.URLEncoder;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.Base64;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.OptionalLong;
import java.util.Random;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;

/** A tenant whose credentials are all PostgreSQL passwords, and the colleagues who copy, embed, edit and delete them. */
final class Team {

  static final List<String> MANAGED = List.of("open/db", "private/db");

  /** The users of the passwords that applications keep encrypted. */
  static final String TRANSIT = "transit";
  static final String CIPHER = "cipher";

  enum Action {
    COPY, EMBED, EMBED_ENCODED, EDIT, OVERWRITE, DELETE, MOVE, DESTROY, ROTATE, ROLL_BACK, STORE_SECRET_ID, STORE_TOKEN
  }

  final String name;
  final JwtSigner provider = JwtSigner.generate();

  /** A colleague who administers the tenant. */
  final ApiSession pilot;

  /** By path, the database users whose passwords it has ever had. The owner of a secret knows them. */
  final Map<String, Set<String>> usersByPath = new TreeMap<>();

  /** The users that have had a password in a destroyed version, which no search can find. */
  final Set<String> destroyed = new HashSet<>();

  final String transitCiphertext;
  final String cipherRequest;

  private final DatabaseFixture fixture;
  private final RotatorFixture spike;
  private final Random random;

  Team(String name, DatabaseFixture fixture, ApiSession anonymous, ApiSession superuser, Random random)
      throws Exception {
    this.name = name;
    this.fixture = fixture;
    this.spike = fixture.spike;
    this.random = random;
    for (String secret : MANAGED) {
      String user = userOf(secret);
      store(path(secret), createUser(user), Set.of(user));
      String target = user.replace('_', '-');
      fixture.define(target, DatabaseFixture.ADMIN, path(secret), user);
      spike.setRule(path(secret), target, 0);
    }
    for (String secret : List.of("open/mail", "open/pay", "private/mail", "private/pay")) {
      store(path(secret), createUser(userOf(secret)), Set.of(userOf(secret)));
    }
    superuser.require(Routes.ISSUERS,
        provider.issuer(name, "sso",
            """
                {'name':'staff','tokenType':'service','tokenCreation':'allow',
                 'boundClaims':{'sub':['ann']},'spiffeId':'/tenant/%1$s/people/{sub}'},
                {'name':'guest','spiffeId':'/tenant/%1$s/guests/{sub}'},
                {'name':'pilot','boundClaims':{'sub':['ann','pat']},'spiffeId':'/spike/pilot/scope/tenants/%1$s/role/pilot/{sub}'}"""
                .formatted(name)));
    pilot = anonymous.logIn(name, "sso", "pilot", provider.sign("pat")).orElseThrow();
    pilot.require("/v1/sys/auth/approle", "{'type':'approle'}");
    pilot.require("/v1/auth/approle/role/web", "{'role_id':'web'}");
    pilot.require(Routes.POLICIES, policy("web", "workload/approle/web", path("private/.*"), "'read'"));
    spike.admin.putPolicy(new PutPolicyRequest(name + "-cipher",
        "^spiffe://spike\\.ist/(tenant|spike/pilot/scope/tenants)/" + name + "/(people|role)/.*$",
        "^spike/system/cipher/.*$", List.of("execute"), OptionalLong.empty()));
    transitCiphertext = ApiSession.field(pilot.require("/v1/transit/encrypt/config", plaintextOf(TRANSIT)), "data",
        "ciphertext").text();
    RawJson encrypted = pilot.require(Routes.CIPHER_ENCRYPT, plaintextOf(CIPHER));
    cipherRequest = new String(encrypted.bytes(), UTF_8);
  }

  private String plaintextOf(String secret) throws SQLException {
    return "{'plaintext':'" + base64(url(createUser(userOf(secret)))) + "'}";
  }

  String path(String secret) {
    return "tenants/" + name + "/" + secret;
  }

  String userOf(String secret) {
    return name + "_" + secret.replace('/', '_');
  }

  /** @param ids a pattern below the tenant's IDs */
  String policy(String policy, String ids, String paths, String permissions) {
    return "{'name':'%s','spiffeidPattern':'^spiffe://spike[.]ist/tenant/%s/%s$','pathPattern':'^%s$','permissions':[%s]}"
        .formatted(policy, name, ids, paths, permissions);
  }

  private Map<String, String> createUser(String user) throws SQLException {
    Values created = new Values(Map.of("username", user, "password", Values.randomText(24)));
    createUser(created);
    return created.byKey();
  }

  void createUser(Values user) throws SQLException {
    fixture.database.createUser(user.get("username"), user.get("password"));
  }

  /** Makes a user's password useless, as the owner of its account would. */
  void revoke(String user) throws SQLException {
    for (String secret : MANAGED) {
      if (user.equals(userOf(secret)) && livePaths().contains(path(secret))) {
        spike.cli("secret", "rotate", path(secret), "--revoke").orFail();
        return;
      }
    }
    fixture.database.execute("alter user " + user + " password '" + Values.randomText(24) + "'");
  }

  void noteUsers(String path, Set<String> users) {
    usersByPath.computeIfAbsent(path, _ -> new TreeSet<>()).addAll(users);
  }

  private void store(String path, Map<String, String> values, Set<String> users) {
    spike.put(path, values);
    noteUsers(path, Set.copyOf(users));
  }

  List<String> livePaths() {
    return usersByPath.keySet().stream().filter(path -> spike.admin.readMetadata(path).currentVersion() != 0).toList();
  }

  void actAtRandom() throws Exception {
    String source = pick(livePaths());
    Map<String, String> values = spike.read(source).byKey();
    Set<String> users = usersByPath.getOrDefault(source, Set.of());
    String target = pick(List.of(path("open/"), path("private/"), "tenants/" + name + "-billing/")) + "s"
        + usersByPath.size();
    boolean isManaged = MANAGED.stream().map(this::path).anyMatch(source::equals);
    switch (pick(List.of(Action.values()))) {
      case COPY -> store(target, values, users);
      case EMBED -> store(target, Map.of(".env", "LOG=info\nDATABASE_URL=" + url(values) + "\n"), users);
      case EMBED_ENCODED -> store(target, Map.of("config",
          random.nextBoolean() ? base64("url: " + url(values)) : "db=" + URLEncoder.encode(url(values), UTF_8)), users);
      case EDIT -> spike.patch(source, values.containsKey(".env")
          ? Map.of(".env", values.getOrDefault(".env", "").replace("LOG=", "LOG=x"))
          : Map.of("region", "eu-west-1"));
      case OVERWRITE -> spike.patch(source, Map.of("password", Values.randomText(24)));
      case DELETE -> delete(source);
      case MOVE -> {
        store(target, values, users);
        delete(source);
      }
      case DESTROY -> {
        List<Long> older = versions(source).stream().skip(1).toList();
        if (!older.isEmpty() && !isManaged && !users.isEmpty()) {
          spike.admin.destroy(source, older);
          destroyed.addAll(users);
        }
      }
      case ROTATE -> livePaths().stream().filter(path(pick(MANAGED))::equals)
          .forEach(path -> spike.cli("secret", "rotate", path));
      case ROLL_BACK -> {
        try (var old = spike.admin.readJson(source, pick(versions(source)))) {
          spike.put(source, Values.of(old).byKey());
        }
      }
      case STORE_SECRET_ID -> store(target, Map.of("secret_id",
          ApiSession.field(pilot.require("/v1/auth/approle/role/web/secret-id", ""), "data", "secret_id").text()),
          Set.of());
      case STORE_TOKEN -> {
        String secretId = ApiSession
            .field(pilot.require("/v1/auth/approle/role/web/secret-id", "{'num_uses':1}"), "data", "secret_id").text();
        store(target, Map.of("token", pilot.withToken("")
            .obtainToken("/v1/auth/approle/login", "{'role_id':'web','secret_id':'" + secretId + "'}").orElseThrow()
            .token()), Set.of());
      }
    }
  }

  private void delete(String path) {
    if (livePaths().size() > 3) {
      spike.admin.delete(path, versions(path));
    }
  }

  /** Newest first. */
  private List<Long> versions(String path) {
    return new ArrayList<>(spike.admin.details(path).versions().stream()
        .filter(version -> version.state() == SecretDetails.State.LIVE).map(SecretDetails.Version::number).toList());
  }

  private static String url(Map<String, String> values) {
    return "postgres://" + values.getOrDefault("username", "nobody") + ":" + values.getOrDefault("password", "none")
        + "@db:5432/shop";
  }

  private static String base64(String text) {
    return Base64.getEncoder().encodeToString(text.getBytes(UTF_8));
  }

  <T> T pick(List<T> choices) {
    return choices.get(random.nextInt(choices.size()));
  }
}
