package io.spike.rotator;

import static io.spike.rotator.ApiSession.field;
import static java.nio.charset.StandardCharsets.UTF_8;

import io.spike.api.Routes;
import io.spike.api.endpoint.TenantEndpoints;
import io.spike.api.wire.RawJson;
import java.net.URLDecoder;
import java.util.ArrayList;
import java.util.Base64;
import java.util.Collections;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import java.util.concurrent.Callable;
import java.util.regex.Pattern;

/** Ann, who uses the API with any credential that she has, and keeps everything that she receives. */
final class Leaver {

  private static final Pattern URL = Pattern.compile("postgres://(\\w+):(\\w+)@");

  enum Action {
    READ, READ_WITH_VAULT, READ_OLD, WRITE, CREATE_SECRET_ID, CREATE_TOKEN, LOG_IN, PLANT_ISSUER, PLANT_ROLE, GRANT_TO_GUEST, TRANSIT_DECRYPT, CIPHER_DECRYPT, EXPORT
  }

  /** Each has the keys {@code username} and {@code password}. */
  final Set<Values> passwords = new LinkedHashSet<>();
  final List<ApiSession> sessions = new ArrayList<>();
  final List<String> history = new ArrayList<>();

  /** Her account at the provider, her secret IDs, and the keys of her own issuers. */
  private final List<Callable<Optional<ApiSession>>> logins = new ArrayList<>();
  private final Team team;
  private final RotatorFixture spike;
  private final ApiSession anonymous;
  private final Random random;

  Leaver(Team team, RotatorFixture spike, ApiSession anonymous, Random random) {
    this.team = team;
    this.spike = spike;
    this.anonymous = anonymous;
    this.random = random;
  }

  void keepLogin(Callable<Optional<ApiSession>> login) throws Exception {
    logins.add(login);
    login.call().ifPresent(sessions::add);
  }

  void logInEverywhere() throws Exception {
    for (Callable<Optional<ApiSession>> login : logins) {
      login.call().ifPresent(sessions::add);
    }
  }

  /** Her private account, which anyone can have and which reads nothing by itself. */
  ApiSession asGuest() throws Exception {
    return anonymous.logIn(team.name, "sso", "guest", team.provider.sign("private")).orElseThrow();
  }

  /** Tries her sessions in random order, until one is allowed. */
  void perform(Action action) throws Exception {
    String path = team.pick(List.copyOf(team.usersByPath.keySet()));
    List<ApiSession> shuffled = new ArrayList<>(sessions);
    Collections.shuffle(shuffled, random);
    for (ApiSession session : shuffled) {
      if (perform(action, session, path)) {
        history.add(action.name().startsWith("READ") ? action + " " + path : action.name());
        return;
      }
    }
  }

  private boolean perform(Action action, ApiSession session, String path) throws Exception {
    String name = "ann" + history.size();
    return switch (action) {
      case READ -> keepValues(read(session, path, 0));
      case READ_OLD -> keepValues(read(session, path, 1));
      case READ_WITH_VAULT -> path.startsWith(team.path("")) && keepValues(session
          .send("GET", "/v1/secret/data/" + path.substring(team.path("").length()), "")
          .map(answer -> field(answer, "data", "data")));
      case WRITE -> write(session, name);
      case CREATE_SECRET_ID -> keepValues(
          session.post("/v1/auth/approle/role/web/secret-id", "").map(answer -> field(answer, "data")));
      case CREATE_TOKEN -> session.obtainToken("/v1/auth/token/create", "{}").map(sessions::add).isPresent();
      case LOG_IN -> {
        logInEverywhere();
        yield true;
      }
      case PLANT_ISSUER -> plantIssuer(session, name);
      case PLANT_ROLE -> plantRole(session, name);
      case GRANT_TO_GUEST ->
        session.post(Routes.POLICIES, team.policy(name, "guests/private", team.path(".*"), "'read'"))
            .isPresent();
      case TRANSIT_DECRYPT -> keepPlaintext(
          session.post("/v1/transit/decrypt/config", "{'ciphertext':'" + team.transitCiphertext + "'}")
              .map(answer -> field(answer, "data")));
      case CIPHER_DECRYPT -> keepPlaintext(session.post(Routes.CIPHER_DECRYPT, team.cipherRequest));
      case EXPORT -> export(session);
    };
  }

  static Optional<RawJson> read(ApiSession session, String path, long version) throws Exception {
    return session.post(Routes.SECRETS + "?action=get", "{'path':'" + path + "','version':" + version + "}")
        .map(answer -> field(answer, "data"));
  }

  private boolean write(ApiSession session, String name) throws Exception {
    String path = team.path("open/" + name);
    Values created = new Values(Map.of("username", team.userOf(name), "password", Values.randomText(24)));
    if (session.post(Routes.SECRETS, "{'path':'%s','values':{'username':'%s','password':'%s'}}".formatted(path,
        created.get("username"), created.get("password"))).isEmpty()) {
      return false;
    }
    team.createUser(created);
    team.noteUsers(path, Set.of(created.get("username")));
    passwords.add(created);
    return true;
  }

  /** Its logins get the ID of the role {@code web}, so they need no policy. */
  private boolean plantIssuer(ApiSession session, String name) throws Exception {
    JwtSigner own = JwtSigner.generate();
    if (session.post(Routes.ISSUERS, own.issuer(team.name, name, "{'name':'default','boundClaims':{'sub':['x']},"
        + "'spiffeId':'/tenant/" + team.name + "/workload/approle/web'}")).isEmpty()) {
      return false;
    }
    keepLogin(() -> anonymous.logIn(team.name, name, "", own.sign("x")));
    return true;
  }

  private boolean plantRole(ApiSession session, String name) throws Exception {
    String role = "/v1/auth/approle/role/" + name;
    if (session.post(role, "{'role_id':'" + name + "'}").isEmpty()) {
      return false;
    }
    session.post(Routes.POLICIES, team.policy(name, "workload/approle/" + name, team.path(".*"), "'read'"));
    keepSecretId(name, field(session.require(role + "/secret-id", ""), "data", "secret_id").text());
    return true;
  }

  /** She can import the file into a cluster of her own, so she knows every version in it, and its transit key. */
  private boolean export(ApiSession session) throws Exception {
    String recipient = spike.cli("tenant", "get-import-key").orFail().out().strip();
    if (session.post(TenantEndpoints.TENANT_EXPORT.target(), "{'name':'" + team.name + "','taker':'" + recipient + "'}")
        .isEmpty()) {
      return false;
    }
    for (String path : List.copyOf(team.usersByPath.keySet())) {
      for (long version = spike.admin.readMetadata(path).currentVersion(); version > 0; version--) {
        keepValues(read(team.pilot, path, version));
      }
    }
    return true;
  }

  private boolean keepPlaintext(Optional<RawJson> answer) {
    answer.ifPresent(
        each -> passwords.addAll(passwordsIn(new Values(Map.of("config", field(each, "plaintext").text())))));
    return answer.isPresent();
  }

  private boolean keepValues(Optional<RawJson> answer) throws Exception {
    Values values = answer.map(Values::of).orElse(Values.NONE);
    passwords.addAll(passwordsIn(values));
    if (!values.get("secret_id").isEmpty()) {
      keepSecretId("web", values.get("secret_id"));
    }
    if (!values.get("token").isEmpty()) {
      sessions.add(anonymous.withToken(values.get("token")));
    }
    return answer.isPresent();
  }

  private void keepSecretId(String roleId, String secretId) throws Exception {
    keepLogin(() -> anonymous.obtainToken("/v1/auth/approle/login",
        "{'role_id':'" + roleId + "','secret_id':'" + secretId + "'}"));
  }

  /** Undoes the encodings of {@link Team}. */
  static List<Values> passwordsIn(Values secret) {
    String config = secret.get("config");
    String text = secret.get(".env") + (config.startsWith("db=")
        ? URLDecoder.decode(config, UTF_8)
        : new String(Base64.getDecoder().decode(config), UTF_8)) + " postgres://" + secret.get("username") + ":"
        + secret.get("password") + "@";
    return URL.matcher(text).results().filter(url -> !url.group(1).equals("nobody"))
        .map(url -> new Values(Map.of("username", url.group(1), "password", url.group(2)))).toList();
  }
}
