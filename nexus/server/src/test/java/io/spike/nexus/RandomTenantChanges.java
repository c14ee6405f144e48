package io.spike.nexus;

import static org.assertj.core.api.Assertions.assertThat;

import io.spike.api.Routes;
import io.spike.nexus.RawHttps.Response;
import java.time.Instant;
import java.util.Date;
import java.util.EnumSet;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.IntStream;

/** Changes everything that a tenant stores, at random, and keeps the credentials and ciphertexts that result. */
final class RandomTenantChanges {

  static final List<String> SECRETS = List.of("a/x", "a/y", "b/z");
  static final List<String> APPS = List.of("app", "job");
  static final List<String> KEYS = List.of("k", "l");
  static final List<String> FOLDERS = List.of("a", "b");
  static final List<String> PEOPLE = List.of("ann", "bob");

  enum Kind {
    PUT, DELETE, UNDELETE, DESTROY, REMOVE, METADATA, BINDING, ROTATION_RULE, DEFAULTS, POLICY, GROUP_POLICY, POLICY_DELETION, KEY, KEY_ROTATION, KEY_SETTINGS, KEY_TRIM, KEY_DELETION, FOLDER_QUOTA, LIMIT, LABELS, RETENTION, MOUNT, ISSUER, BLOCK, SECRET_ID, GROUPS;

    boolean isMovedByHand() {
      return Set.of(MOUNT, ISSUER, BLOCK, SECRET_ID).contains(this);
    }
  }

  /** The name of the key by ciphertext. */
  final Map<String, String> ciphertexts = new LinkedHashMap<>();
  /** The newest secret ID that each cluster has issued. */
  final Map<MovingTenant, String> secretIds = new HashMap<>();
  final Set<Kind> succeeded = EnumSet.noneOf(Kind.class);

  private final TestIssuer provider = new TestIssuer();
  private final Map<String, String> groups = new HashMap<>();
  private Instant issuedAt = Instant.now().minusSeconds(3600);

  /** The same seed makes the same request on either cluster. Returns false if it is refused, such as for a missing item. */
  boolean apply(Kind kind, MovingTenant tenant, long seed) throws Exception {
    Response response = send(kind, tenant, new Random(seed));
    assertThat(response.status()).as("%s: %s", kind, response.body()).isLessThan(500);
    if (response.status() < 300) {
      succeeded.add(kind);
    }
    return response.status() < 300;
  }

  static <T> T pick(List<T> items, Random random) {
    return items.get(random.nextInt(items.size()));
  }

  Response logIn(MovingTenant tenant, String person) throws Exception {
    issuedAt = issuedAt.plusSeconds(1);
    return TestIssuer.login(tenant.cluster().tokenClient(0, ""), tenant.name(), "sso", "", provider.sign(
        TestIssuer.claims(person).issueTime(Date.from(issuedAt)).claim("groups",
            List.of(groups.getOrDefault(person, "a")))));
  }

  private Response send(Kind kind, MovingTenant tenant, Random random) throws Exception {
    String secret = pick(SECRETS, random);
    String app = pick(APPS, random);
    String key = pick(KEYS, random);
    String folder = pick(FOLDERS, random);
    String person = pick(PEOPLE, random);
    boolean flag = random.nextInt(3) > 0;
    int number = random.nextInt(4);
    return switch (kind) {
      case PUT -> tenant.vault("POST", "secret/data/" + secret,
          "{'data':{'v':'" + random.nextLong() + "'},'options':{'cas':" + newestVersion(tenant, secret) + "}}");
      case UNDELETE ->
        tenant.pilot().post(Routes.SECRETS + "?action=undelete", "{'path':'" + tenant.path(secret) + "','versions':"
            + IntStream.rangeClosed(0, newestVersion(tenant, secret)).boxed().toList() + "}");
      case DELETE, DESTROY -> tenant.changeVersion(kind.name().toLowerCase(Locale.ROOT), secret,
          flag ? Math.max(1, newestVersion(tenant, secret) - number) : 0);
      case REMOVE -> tenant.vault("DELETE", "secret/metadata/" + secret, "");
      case METADATA -> tenant.vault("POST", "secret/metadata/" + secret, pick(List.of("{'max_versions':" + number + "}",
          "{'cas_required':" + flag + "}", "{'custom_metadata':{'owner':'" + app + "'}}",
          "{'delete_version_after':'" + number + "h'}"), random));
      case BINDING -> tenant.bind(secret, app);
      case ROTATION_RULE -> tenant.pilot().post(Routes.SECRETS_ROTATION, "{'path':'" + tenant.path(secret) + "'"
          + ",'rule':{'keys':['v'],'userKey':'username','length':32,'everySeconds':" + (number + 1) * 86_400
          + ",'maxWaitSeconds':3600}}");
      case DEFAULTS ->
        tenant.vault("POST", "secret/config", "{'max_versions':" + number + ",'cas_required':" + !flag + "}");
      case POLICY -> tenant.pilot().post(Routes.POLICIES,
          PeopleFixture.policy(app, "^" + tenant.id(app) + "$", "^" + folder + "/.*$", flag ? "read" : "list"));
      case GROUP_POLICY -> tenant.pilot().post(Routes.POLICIES,
          PeopleFixture.policy("people", "group:tenants/" + tenant.name() + "/sso:" + folder, "^" + secret + "$",
              "read"));
      case POLICY_DELETION -> tenant.deletePolicy(flag ? app : "people");
      case KEY -> encrypt(tenant, key);
      case KEY_ROTATION -> {
        tenant.vault("POST", "transit/keys/" + key + "/rotate", "");
        yield encrypt(tenant, key);
      }
      case KEY_SETTINGS ->
        tenant.vault("POST", "transit/keys/" + key + "/config", "{'min_decryption_version':" + number + "}");
      case KEY_TRIM -> {
        Response stored = tenant.vault("GET", "transit/keys/" + key, "");
        yield stored.status() == 200 ? tenant.trimKey(key, numberIn(stored, "latest_version")) : stored;
      }
      case KEY_DELETION -> tenant.deleteKey(key);
      case FOLDER_QUOTA -> tenant.limitFolder(folder, number * 10);
      case LIMIT -> tenant.update("'limits':{'" + (flag ? "secrets" : "policies") + "':" + number * 10 + "}");
      case LABELS -> tenant.update("'class':'" + app + "','labels':{'" + folder + "':'" + number + "'}");
      case RETENTION ->
        tenant.admin().post(Routes.AUDIT_RETENTION, "{'tenant':'" + tenant.name() + "','answers':" + number * 30 + "}");
      case MOUNT -> tenant.pilot().post(Routes.MOUNTS + (flag ? "" : "?action=delete"),
          "{'path':'kv'" + (flag ? ",'folder':'" + folder + "'}" : "}"));
      case ISSUER -> number == 0
          ? tenant.pilot().post(Routes.ISSUERS + "?action=delete", "{'name':'sso'}")
          : tenant.admin().post(Routes.ISSUERS,
              provider.definition(tenant.name(), "sso", "{'name':'default','groupsClaim':'groups',"
                  + (flag ? "" : "'boundClaims':{'sub':['" + person + "']},") + "'spiffeId':'/tenant/" + tenant.name()
                  + "/people/{sub|lower|escape}'}"));
      case BLOCK -> tenant.admin().post(Routes.ISSUERS + (flag ? "?action=block" : "?action=unblock"),
          "{'tenant':'" + tenant.name() + "','issuer':'sso','subject':'" + person + "'}");
      case SECRET_ID -> {
        tenant.vault("POST", "sys/auth/approle", "{'type':'approle'}");
        tenant.vault("POST", "auth/approle/role/web", "{'role_id':'web'}");
        Response created = tenant.vault("POST", "auth/approle/role/web/secret-id", "{}");
        secretIds.put(tenant, VaultCalls.text(created, "data", "secret_id"));
        yield created;
      }
      case GROUPS -> {
        groups.put(person, folder);
        yield logIn(tenant, person);
      }
    };
  }

  private Response encrypt(MovingTenant tenant, String key) throws Exception {
    Response response = tenant.vault("POST", "transit/encrypt/" + key, "{'plaintext':'aGk='}");
    ciphertexts.put(VaultCalls.text(response, "data", "ciphertext"), key);
    return response;
  }

  static int newestVersion(MovingTenant tenant, String secret) throws Exception {
    return numberIn(tenant.vault("GET", "secret/metadata/" + secret, ""), "current_version");
  }

  private static int numberIn(Response response, String field) {
    Matcher found = Pattern.compile("\"" + field + "\":(\\d+)").matcher(response.body());
    return found.find() ? Integer.parseInt(found.group(1)) : 0;
  }
}
