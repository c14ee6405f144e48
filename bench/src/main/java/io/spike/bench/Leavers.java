package io.spike.bench;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.spike.api.IncidentItem;
import io.spike.api.IncidentRequest;
import io.spike.api.IncidentResponse;
import io.spike.api.Issuer;
import io.spike.api.IssuerRole;
import io.spike.api.LoginBlock;
import io.spike.api.LoginRequest;
import io.spike.api.OpenIncidentRequest;
import io.spike.api.PutIssuerRequest;
import io.spike.api.PutPolicyRequest;
import io.spike.api.ResolveIncidentRequest;
import io.spike.api.SecretUsesAnswer;
import io.spike.api.SecretUsesRequest;
import io.spike.api.SecretValues;
import io.spike.api.endpoint.AuditEndpoints;
import io.spike.api.endpoint.AuthEndpoints;
import io.spike.api.endpoint.Endpoint;
import io.spike.api.endpoint.IncidentEndpoints;
import io.spike.cli.context.DevFile;
import io.spike.client.ClientSettings;
import io.spike.client.SpikeClient;
import io.spike.identity.TrustBundle;
import java.security.GeneralSecurityException;
import java.security.KeyPair;
import java.security.KeyPairGenerator;
import java.security.Signature;
import java.time.Duration;
import java.time.Instant;
import java.util.Base64;
import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.OptionalLong;
import java.util.Random;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.UnaryOperator;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** People who have each read some secrets of one cluster and were then blocked. For one thread. */
final class Leavers implements AutoCloseable {
  static final int READS_PER_PERSON = 8;
  private static final int THREADS = 16;
  private static final int PARALLEL_INCIDENTS = 4;
  private static final Duration TIMEOUT = Duration.ofSeconds(60);
  private static final String PROVIDER = "https://sso.example.org";

  private final Cluster cluster;
  private final SpikeClient admin;
  private final int secrets;
  private final int people;
  private final KeyPair keys;
  private final Set<Integer> read = new HashSet<>();

  Leavers(Cluster cluster, int secrets, int people) throws GeneralSecurityException {
    this.cluster = cluster;
    this.secrets = secrets;
    this.people = people;
    KeyPairGenerator generator = KeyPairGenerator.getInstance("EC");
    generator.initialize(256);
    this.keys = generator.generateKeyPair();
    this.admin = SpikeClient.open(cluster.settings().withDeadline(TIMEOUT).withAttemptTimeout(TIMEOUT));
  }

  /** Ends with all people blocked, all that they read replaced, and no incident. */
  void write() throws Exception {
    Tasks.forEach(0, secrets, THREADS, number -> put("apps/" + number, number, 1));
    admin.putPolicy(new PutPolicyRequest("people", "^spiffe://[^/]+/people/.*$", "^apps/.*$", List.of("read"),
        OptionalLong.empty()));
    putIssuer(List.of());
    DevFile dev = cluster.devFile().orElseThrow();
    ClientSettings settings = ClientSettings.of(List.of(dev.vault()),
        TrustBundle.load(TrustBundle.trustDomainOf(dev.bundle()).orElseThrow(), dev.bundle()),
        cluster.settings().isNexus());
    AtomicReference<String> token = new AtomicReference<>("");
    Random random = new Random(1);
    try (SpikeClient client = SpikeClient.open(settings.withDeadline(TIMEOUT).withToken(token::get))) {
      for (int person = 0; person < people; person++) {
        token.set(admin.call(AuthEndpoints.LOGIN, new LoginRequest("", "sso", "", jwt(person))).token());
        random.ints(0, secrets).distinct().limit(READS_PER_PERSON).forEach(number -> {
          Objects.requireNonNull(client.get("apps/" + number)).close();
          read.add(number);
        });
      }
    }
    // Unlike the block route, this opens no incidents.
    putIssuer(IntStream.range(0, people).mapToObj(person -> new LoginBlock(address(person), null)).toList());
    List<Integer> exposed = List.copyOf(read);
    Tasks.forEach(0, exposed.size(), THREADS, index -> put("apps/" + exposed.get(index), exposed.get(index), 2));
  }

  /** Opens, resolves and closes an incident for each person. */
  void closeIncidents() throws BenchException, InterruptedException {
    Tasks.forEach(0, people, PARALLEL_INCIDENTS, person -> {
      String id = admin
          .call(IncidentEndpoints.OPEN_INCIDENT, new OpenIncidentRequest(address(person), "", null, null, "", "")).id();
      IncidentResponse scan = await(IncidentEndpoints.GET_INCIDENT, id);
      admin.call(IncidentEndpoints.RESOLVE_INCIDENT, new ResolveIncidentRequest(id,
          Stream.concat(scan.items().stream().filter(item -> !item.covered()), scan.credentials().stream())
              .map(IncidentItem::id).toList(),
          "revoked", scan.scanned(), false));
      await(IncidentEndpoints.CLOSE_INCIDENT, id);
    });
  }

  private IncidentResponse await(Endpoint<IncidentRequest, IncidentResponse> endpoint, String id) {
    IncidentResponse scan = IncidentResponse.pending("");
    do {
      scan = admin.call(endpoint, new IncidentRequest(id, "", scan.next()));
    } while (!scan.next().isEmpty());
    return scan;
  }

  /** Writes new values to ten secrets that nobody has read. */
  void writeUnrelated(int generation) {
    IntStream.range(secrets, secrets + 10).forEach(number -> put("apps/" + number, number, generation));
  }

  /** Stores replaced credentials again, in a new secret. */
  void copyExposed() {
    put("copy", Collections.min(read), 1);
  }

  /** Runs the rotation debt, and returns the incidents that it reports as open. */
  List<String> listDebt() {
    SecretUsesRequest request = new SecretUsesRequest("", "", null, null, "").withCopies(true);
    SecretUsesAnswer page;
    do {
      page = admin.call(AuditEndpoints.AUDIT_USES, request);
      request = request.after(page.next());
    } while (!page.next().isEmpty());
    return page.openIncidents();
  }

  private void put(String path, int number, int generation) {
    UnaryOperator<String> credential = name -> UUID
        .nameUUIDFromBytes((name + number + " " + generation).getBytes(UTF_8))
        .toString().replace('-', 'Z');
    try (SecretValues values = SecretValues.of(number % 2 == 0
        ? Map.of("host", "db.example.org", "port", "5432", "password", credential.apply("db"))
        : Map.of(".env", "LOG_LEVEL=info\nAPI_KEY=%s\nDATABASE_URL=postgres://app:%s@db.example.org:5432/app\n"
            .formatted(credential.apply("api"), credential.apply("db"))))) {
      admin.put(path, values);
    }
  }

  private void putIssuer(List<LoginBlock> blocks) {
    String pem = "-----BEGIN PUBLIC KEY-----" + Base64.getEncoder().encodeToString(keys.getPublic().getEncoded())
        + "-----END PUBLIC KEY-----";
    Issuer issuer = new Issuer("sso", "", PROVIDER, List.of("spike"), "", "", pem, "", Map.of(), "email", "", List.of(),
        List.of(new IssuerRole("default", "/people/{sub}", Map.of(), "", 0, 0, 0)), 0);
    admin.call(AuthEndpoints.PUT_ISSUER, new PutIssuerRequest(issuer.withBlocks(blocks), OptionalLong.empty()));
  }

  private String jwt(int person) throws GeneralSecurityException {
    Base64.Encoder base64 = Base64.getUrlEncoder().withoutPadding();
    String claims = """
        {"iss":"%s","aud":"spike","sub":"u%s","email":"%s","exp":%s}""".formatted(PROVIDER, person, address(person),
        Instant.now().plus(TIMEOUT).getEpochSecond());
    String signed = base64.encodeToString("{\"alg\":\"ES256\"}".getBytes(UTF_8)) + "."
        + base64.encodeToString(claims.getBytes(UTF_8));
    Signature signature = Signature.getInstance("SHA256withECDSAinP1363Format");
    signature.initSign(keys.getPrivate());
    signature.update(signed.getBytes(UTF_8));
    return signed + "." + base64.encodeToString(signature.sign());
  }

  private static String address(int person) {
    return "person" + person + "@example.org";
  }

  @Override
  public void close() {
    admin.close();
  }
}
