package io.spike.bench;

import com.nimbusds.jose.JOSEException;
import com.nimbusds.jwt.JWTClaimsSet;
import io.spike.api.GrantAccessRequest;
import io.spike.api.GrantAccessResponse;
import io.spike.api.Issuer;
import io.spike.api.IssuerRole;
import io.spike.api.LoginAnswer;
import io.spike.api.LoginRequest;
import io.spike.api.PreviewGrantRequest;
import io.spike.api.PutIssuerRequest;
import io.spike.api.PutTenantPolicyRequest;
import io.spike.api.SecretValues;
import io.spike.api.TenantRequest;
import io.spike.api.endpoint.AuthEndpoints;
import io.spike.api.endpoint.PolicyEndpoints;
import io.spike.client.SpikeClient;
import io.spike.testkit.JwtSigner;
import java.io.IOException;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HexFormat;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.OptionalLong;
import java.util.Random;
import java.util.concurrent.ConcurrentHashMap;

/**
 * The data of {@code bench.sh scale}. For each 2,000 secrets, it has 20 tenants, 200 identities, about 300 grants and 2,000 reads.
 * The tenant {@code big} has a tenth of the secrets, and Ann has read them all.
 */
final class Organization {

  private static final int THREADS = 32;
  private static final int READS_PER_PERSON = 15;

  private record Caller(String issuer, String name, String group, List<String> reads) {}

  private final Random random;
  private final Map<String, Map<String, String>> secrets = new LinkedHashMap<>();
  private final List<String> tenants = new ArrayList<>();
  private final List<Caller> callers = new ArrayList<>();
  private final List<GrantAccessRequest> grants = new ArrayList<>();
  private final Map<String, String> variables = new LinkedHashMap<>();

  Organization(int size, long seed) {
    random = new Random(seed);
    callers.add(new Caller("sso", "ann@example.org", "big", addTenant("big", size / 50)));
    grants.add(new GrantAccessRequest("ann@example.org", "tenants/big/", "reader"));
    int others = size / 100 - 1;
    int apps = size / 5 - size / 50;
    for (int i = 0; i < others; i++) {
      String tenant = String.format(Locale.ROOT, "t%03d", i);
      addCallers(tenant, addTenant(tenant, (apps + i) / others));
      variables.put("LAST", tenant);
    }
  }

  /** For the steps: the last tenant, and one password and the shared SMTP password of {@code big}. */
  Map<String, String> variables() {
    return variables;
  }

  private List<String> addTenant(String tenant, int apps) {
    tenants.add(tenant);
    String smtp = "smtp_" + word(24);
    variables.putIfAbsent("SMTP", smtp);
    List<String> paths = new ArrayList<>();
    for (int i = 0; i < apps; i++) {
      String app = "app" + i;
      String password = word(24);
      variables.putIfAbsent("PASSWORD", password);
      String host = app + ".db." + tenant + ".internal";
      for (Map.Entry<String, Map<String, String>> kind : List.of(
          Map.entry("db", Map.of("username", app, "password", password, "host", host, "port", "5432", "url",
              "postgres://" + app + ":" + password + "@" + host + ":5432/" + app + "?sslmode=require")),
          Map.entry("env", Map.of(".env", "NODE_ENV=production\nPORT=8080\nREDIS_URL=redis://:" + word(20)
              + "@cache.internal:6379/0\nSESSION_SECRET=" + word(40) + "\nSMTP_PASSWORD=" + smtp + "\n")),
          Map.entry("api", Map.of("API_KEY", "key_" + word(32), "ENDPOINT", "https://api.vendor.example/v2/" + app)),
          Map.entry("oauth", Map.of("client_id", tenant + "-" + app, "client_secret", word(40))),
          Map.entry("storage",
              Map.of("config.json", "{\"region\":\"eu-west-1\",\"secretAccessKey\":\"" + word(40) + "\"}")))) {
        paths.add("tenants/" + tenant + "/prod/" + app + "/" + kind.getKey());
        secrets.put(paths.getLast(), kind.getValue());
      }
    }
    return paths;
  }

  private void addCallers(String tenant, List<String> paths) {
    grants.add(new GrantAccessRequest("group:sso:" + tenant, "tenants/" + tenant + "/", "reader"));
    for (int i = 0; i < 10; i++) {
      String folder = "tenants/" + tenant + "/prod/app" + i + "/";
      if (i < 4) {
        Collections.shuffle(paths, random);
        String person = "user" + i + "." + tenant + "@example.org";
        callers.add(new Caller("sso", person, tenant, List.copyOf(paths.subList(0, READS_PER_PERSON))));
        grants.add(new GrantAccessRequest(person, folder, "editor"));
      } else {
        String pod = tenant + "-app" + i;
        callers.add(new Caller("pods", pod, "pods", paths.stream().filter(path -> path.startsWith(folder)).toList()));
        grants.add(new GrantAccessRequest("pods:" + pod, folder, "reader"));
        if (i < 8)
          grants.add(new GrantAccessRequest("pods:" + pod, "tenants/" + tenant + "/prod/app0/api", "reader"));
      }
    }
  }

  private String word(int length) {
    byte[] bytes = new byte[length / 2];
    random.nextBytes(bytes);
    return HexFormat.of().formatHex(bytes);
  }

  /** Uses only requests that 0.4.0 knows too. */
  void store(Cluster cluster, TokenRequests requests) throws BenchException, InterruptedException, IOException {
    try (SpikeClient client = SpikeClient.open(cluster.settings())) {
      Tasks.forEach(0, tenants.size(), THREADS, i -> client.tenants().create(TenantRequest.of(tenants.get(i))));
      List<String> paths = List.copyOf(secrets.keySet());
      Tasks.forEach(0, paths.size(), THREADS,
          i -> client.put(paths.get(i), SecretValues.of(secrets.getOrDefault(paths.get(i), Map.of()))));
      JwtSigner signer = new JwtSigner();
      Map.of("sso", "/people/{email|lower|escape}", "pods", "/workload/{sub}").forEach((name, id) -> client.call(
          AuthEndpoints.PUT_ISSUER,
          new PutIssuerRequest(Issuer.builder(name).issuer(issuerUrl(name)).audiences(List.of(JwtSigner.AUDIENCE))
              .keys(signer.jwks()).subjectClaim(name.equals("sso") ? "email" : "sub")
              .boundClaims(Map.of("groups", List.of("staff")))
              .roles(List.of(new IssuerRole(IssuerRole.DEFAULT, id, Map.of(), "batch", 0, 0, 0, "groups"))).build(),
              OptionalLong.empty())));
      Map<String, LoginAnswer> logins = new ConcurrentHashMap<>();
      Tasks.forEach(0, callers.size(), THREADS, i -> logins.put(callers.get(i).name(),
          client.login(new LoginRequest("", callers.get(i).issuer(), "", jwt(signer, callers.get(i))))));
      // A grant can name a login once that is in the audit log.
      Thread.sleep(2000);
      // As 'spike config apply' does, because a plain grant is too slow in 0.4.0.
      Tasks.forEach(0, grants.size(), THREADS / 4, i -> {
        GrantAccessResponse plan = client.call(PolicyEndpoints.PREVIEW_GRANT,
            new PreviewGrantRequest(grants.get(i), List.of()));
        if (plan.tenant().isEmpty())
          client.putPolicy(plan.policy());
        else
          client.call(PolicyEndpoints.PUT_TENANT_POLICY, new PutTenantPolicyRequest(plan.tenant(), plan.policy()));
      });
      requests.sendConcurrently(THREADS, callers.stream().flatMap(caller -> caller.reads().stream()
          .map(path -> new TokenRequests.Request("/v1/store/secrets?action=get", "{\"path\":\"" + path + "\"}",
              Objects.requireNonNull(logins.get(caller.name())).token())))
          .toList());
    }
  }

  private static String issuerUrl(String name) {
    return "https://" + name + ".example.org";
  }

  private static String jwt(JwtSigner signer, Caller caller) {
    JWTClaimsSet.Builder claims = JwtSigner.claims(caller.name()).issuer(issuerUrl(caller.issuer()))
        .claim("iat", Instant.now().getEpochSecond()).claim("email", caller.name())
        .claim("groups", List.of("staff", caller.group()));
    try {
      return signer.sign(claims);
    } catch (JOSEException e) {
      throw new IllegalStateException(e);
    }
  }
}
