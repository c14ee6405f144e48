package io.spike.cli;

import static org.assertj.core.api.Assertions.assertThat;

import io.spike.cli.Shell.Result;
import io.spike.cli.line.ExitCode;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/** {@code spike operator import}: requests to the source and the target, and the report of what was skipped. */
class ImportCommandTest {

  private static final String LIST = "/v1/store/secrets?action=list";
  private static final String GET = "/v1/store/secrets?action=get";
  private static final String METADATA = "/v1/store/secrets/metadata?action=get";
  private static final String POLICIES = "/v1/acl/policy?action=list";
  private static final String POLICY = "/v1/acl/policy?action=get";
  private static final String PUT_POLICY = "/v1/acl/policy";
  private static final String LINT = "/v1/acl/lint";
  private static final String IMPORT = "/v1/operator/import";
  private static final String NOT_FOUND = "{'err':'api_not_found'}";
  private static final String TAIL = ",'secretCreatedTime':'2026-01-01T00:00:00Z','maxVersions':10,'dryRun':";

  @RegisterExtension
  static final FakeNexus source = new FakeNexus();
  @RegisterExtension
  static final FakeNexus target = new FakeNexus();

  private Shell shell;

  @BeforeEach
  void setUp() {
    shell = Shell.withDefaultAddress(target.address());
    source.respond(LIST, 200, "{'keys':[]}").respond(POLICIES, 200, "{'policies':[]}");
    target.respond(METADATA, 404, NOT_FOUND).respond(POLICIES, 200, "{'policies':[]}")
        .respond(IMPORT, 200, "{'imported':true}")
        .respond(PUT_POLICY + "?action=respell", 200, "{'policies':[],'failed':[]}");
  }

  private Result run(String more) {
    return shell.run("operator import --from " + source.address() + more);
  }

  private static String version(long number, String time, String deleted) {
    return "'" + number + "':{'createdTime':'" + time + "','version':" + number + ",'deletedTime':" + deleted + "}";
  }

  private static String metadata(long current, long oldest, long max, String... versions) {
    return "{'versions':{" + String.join(",", versions) + "},'metadata':{'currentVersion':" + current
        + ",'oldestVersion':" + oldest + ",'createdTime':'2026-01-01T00:00:00Z','updatedTime':'2026-01-09T00:00:00Z',"
        + "'maxVersions':" + max + "}}";
  }

  private static String versionRequest(String path, long version) {
    return " {'path':'" + path + "','version':" + version + "}";
  }

  private static String importRequest(String path, long version, String time, boolean dryRun) {
    return IMPORT + " {'path':'" + path + "','version':" + version + ",'values':{'v':'" + version + "'},'createdTime':'"
        + time + "'" + TAIL + dryRun + "}";
  }

  private static List<String> imports() {
    return target.requests.stream().filter(request -> request.startsWith(IMPORT)).toList();
  }

  private static void stubTwoLiveVersionsAndOneDeleted() {
    source.respond(LIST, 200, "{'keys':['a/b']}")
        .respond(METADATA, 200, metadata(3, 1, 10, version(1, "2026-01-01T00:00:00Z", "null"),
            version(2, "2026-01-02T00:00:00Z", "'2026-01-05T00:00:00Z'"),
            version(3, "2026-01-03T00:00:00.5Z", "null")))
        .respond(GET + versionRequest("a/b", 1), 200, "{'data':{'v':'1'}}")
        .respond(GET + versionRequest("a/b", 3), 200, "{'data':{'v':'3'}}");
  }

  @Test
  void liveVersionsAreImportedAndDeletedOnesReported() {
    stubTwoLiveVersionsAndOneDeleted();
    assertThat(run("")).isEqualTo(new Result(ExitCode.CONFLICT, """
                  IMPORTED  ALREADY PRESENT  NOT IMPORTED
        versions  2         0                1
        policies  0         0                0

        NOT IMPORTED          REASON
        secret a/b version 2  it is deleted in the source, and SPIKE does not return deleted versions
        """, ""));
    assertThat(imports()).containsExactly(importRequest("a/b", 1, "2026-01-01T00:00:00Z", false),
        importRequest("a/b", 3, "2026-01-03T00:00:00.5Z", false));
  }

  @Test
  void versionAlreadyInTargetIsSentForComparisonAndCountedAsPresent() {
    stubTwoLiveVersionsAndOneDeleted();
    target.respond(importRequest("a/b", 1, "2026-01-01T00:00:00Z", false), 200, "{'imported':false}");
    assertThat(run(" -f json").out()).startsWith("{\n  \"dryRun\": false,\n  \"complete\": true,\n  \"versions\": {\n"
        + "    \"carried\": 1,\n    \"alreadyThere\": 1,\n    \"notCarried\": 1\n  },\n")
        .contains("    {\n      \"what\": \"secret a/b version 2\",\n");
    assertThat(source.requests).contains(GET + versionRequest("a/b", 1));
    assertThat(imports()).containsExactly(importRequest("a/b", 1, "2026-01-01T00:00:00Z", false),
        importRequest("a/b", 3, "2026-01-03T00:00:00.5Z", false));
  }

  @Test
  void dryRunChecksEverythingAndWritesNothing() {
    stubTwoLiveVersionsAndOneDeleted();
    source.respond(POLICIES, 200, "{'policies':[{'id':'','name':'p'}]}").respond(POLICY, 200,
        "{'id':'','name':'p','spiffiedPattern':'^spiffe://x/y$','pathPattern':'^a$','permissions':['read']}");
    target.respond(LINT, 200, "{'findings':[],'unchecked':0}");
    Result result = run(" --dry-run");
    assertThat(result.out()).startsWith("""
                  TO IMPORT  ALREADY PRESENT  NOT IMPORTED
        versions  2          0                1
        policies  1          0                0
        """);
    assertThat(imports()).hasSize(2).allSatisfy(request -> assertThat(request).endsWith("'dryRun':true}"));
    assertThat(target.requests).noneMatch(request -> request.startsWith(PUT_POLICY + " "));
  }

  @Test
  void loosePolicyIsSpelledOutAndReported() {
    source.respond(POLICIES, 200,
        "{'policies':[{'name':'p','spiffiedPattern':'^spiffe://a/b$','pathPattern':'^a.*$','permissions':['read']}]}");
    target.respond(PUT_POLICY, 200, "{}").respond(PUT_POLICY + "?action=respell", 200,
        "{'failed':[],'policies':[{'name':'p',"
            + "'spiffeidPattern':'^spiffe://a/b$','pathPattern':'^a[^/]*(/.*)?$','permissions':['read']}]}");
    Result result = run("");
    assertThat(result.out() + result.err()).contains("policy p", "spelled out", "^a[^/]*(/.*)?$");
    assertThat(target.requests).anyMatch(request -> request.contains("'fromGoSpike':true"))
        .anyMatch(request -> request.startsWith(PUT_POLICY + " ") && request.contains("^a[^/]*(/.*)?$"));
  }

  @Test
  void copiesExclusionsFromPreviousRelease() {
    stubTwoLiveVersionsAndOneDeleted();
    source.respondUnchecked(POLICIES, 200, ("{'policies':[{'name':'p','spiffiedPattern':'x','pathPattern':'y',"
        + "'permissions':['read','has-exclusions'],'excludePatterns':['z']}]}").replace('\'', '"'));
    target.respond(PUT_POLICY, 200, "{}");
    run("");
    assertThat(target.requests).anyMatch(request -> request.replace('"', '\'')
        .endsWith("'permissions':['read'],'cas':0,'excludePatterns':['z']}"));
  }

  /** Upstream SPIKE with a database reports version number 0, and timestamps that vary between calls. */
  @Test
  void versionsOmittedFromSourceMetadataAreQueriedIndividually() {
    String one = metadata(3, 2, 10, version(0, "2026-01-03T00:00:00.3Z", "null"));
    source.respond(LIST, 200, "{'keys':['a']}").respond(METADATA, 200, one)
        .respond(METADATA + versionRequest("a", 1), 404, NOT_FOUND)
        .respond(METADATA + versionRequest("a", 2), 200,
            metadata(3, 2, 10, version(0, "2026-01-01T00:00:00.1Z", "'2026-01-04T00:00:00Z'")))
        .respond(METADATA + versionRequest("a", 3), 200,
            metadata(3, 2, 10, version(0, "2026-01-02T00:00:00.2Z", "null")))
        .respond(GET + versionRequest("a", 2), 200, "{'data':{'v':'2'}}")
        .respond(GET + versionRequest("a", 3), 200, "{'data':{'v':'3'}}");
    Result result = run("");
    assertThat(imports()).containsExactly(importRequest("a", 2, "2026-01-02T00:00:00.2Z", false),
        importRequest("a", 3, "2026-01-03T00:00:00.3Z", false));
    assertThat(result.out()).contains("versions  2         0                1\n").contains("secret a version 1  it is");
  }

  @Test
  void versionWithoutTimestampGetsSecretCreationTime() {
    String one = metadata(2, 1, 10, version(0, "2026-01-03T00:00:00.3Z", "null"));
    source.respond(LIST, 200, "{'keys':['a']}").respond(METADATA, 200, one)
        .respond(GET + versionRequest("a", 1), 200, "{'data':{'v':'1'}}")
        .respond(GET + versionRequest("a", 2), 200, "{'data':{'v':'2'}}");
    Result result = run("");
    assertThat(imports()).containsExactly(importRequest("a", 1, "2026-01-01T00:00:00Z", false),
        importRequest("a", 2, "2026-01-01T00:00:00Z", false));
    assertThat(result.exitCode()).isEqualTo(ExitCode.CONFLICT);
    assertThat(result.out())
        .contains(
            "secret a      the source does not report when its versions were written; they get the secret's timestamp\n");
  }

  @Test
  void rejectedItemsAreReportedAndImportContinues() {
    stubTwoLiveVersionsAndOneDeleted();
    source.respond(LIST, 200, "{'keys':['a/b','gone','no']}").respond(METADATA + " {'path':'gone'}", 404, NOT_FOUND)
        .respond(METADATA + " {'path':'no'}", 401, "{'err':'access_unauthorized'}")
        .respond(POLICIES, 200, "{'policies':[{'name':'p','spiffiedPattern':'x','pathPattern':'y','permissions':[]},"
            + "{'name':'q','spiffiedPattern':'x','pathPattern':'y','permissions':['list','read']},"
            + "{'name':'r','spiffiedPattern':'x','pathPattern':'y','permissions':['read']}]}");
    target
        .respond(importRequest("a/b", 1, "2026-01-01T00:00:00Z", false), 409, "{'err':'entity_exists'}",
            "X-Spike-Message",
            "version 1 already exists with different values")
        .respond(PUT_POLICY, 400, "{'err':'api_bad_request'}", "X-Spike-Message", "permissions must not be empty")
        .respond(POLICIES, 200, "{'policies':[{'name':'q','spiffiedPattern':'x','pathPattern':'y',"
            + "'permissions':['read','list']},{'name':'r','spiffiedPattern':'z','pathPattern':'y','permissions':[]}]}");
    Result result = run("");
    assertThat(result.exitCode()).isEqualTo(ExitCode.CONFLICT);
    String node = target.address().getAuthority();
    assertThat(result.out()).isEqualTo("""
                  IMPORTED  ALREADY PRESENT  NOT IMPORTED
        versions  1         0                2
        policies  0         1                2

        NOT IMPORTED          REASON
        secret a/b version 2  it is deleted in the source, and SPIKE does not return deleted versions
        secret a/b version 1  rejected by this cluster: NODE responded: version 1 already exists with different values
        secret gone           it has no live version, and SPIKE does not return deleted versions
        secret no             the source denied access
        policy p              rejected by this cluster: NODE responded: permissions must not be empty
        policy r              a different policy with this name already exists in this cluster
        """.replace("NODE", node));
  }

  @Test
  void unreadableVersionSkipsLaterVersions() {
    stubTwoLiveVersionsAndOneDeleted();
    source.respond(GET + versionRequest("a/b", 1), 500, "{'err':'api_internal_error'}");
    assertThat(run("").out()).contains("secret a/b version 1  the source: ")
        .contains("; later versions were also skipped\n");
    assertThat(imports()).isEmpty();
  }

  @Test
  void fatalErrorEndsImportWithPartialReport() {
    stubTwoLiveVersionsAndOneDeleted();
    target.respond(IMPORT, 401, "{'imported':false,'err':'access_unauthorized'}");
    Result result = run(" -f yaml");
    assertThat(result.exitCode()).isEqualTo(ExitCode.DENIED);
    assertThat(result.out()).startsWith("dryRun: false\ncomplete: false\nversions:\n  carried: 0\n");
    assertThat(result.out()).endsWith("endedBy: this cluster\n");
    assertThat(result.err()).startsWith("Error: Unauthorized access.");
    assertThat(imports()).hasSize(1);
    source.respond(LIST, 401, "{'err':'access_unauthorized'}");
    result = run("");
    assertThat(result.exitCode()).isEqualTo(ExitCode.DENIED);
    assertThat(result.out()).endsWith("\nThe import did not finish: the source returned an error.\n");
  }

  @Test
  void versionsBeyondMaxVersionsAreSkipped() {
    source.respond(LIST, 200, "{'keys':['a']}").respond(METADATA, 200, metadata(2, 1, 1,
        version(1, "2026-01-01T00:00:00Z", "null"), version(2, "2026-01-02T00:00:00Z", "null")))
        .respond(GET + versionRequest("a", 2), 200, "{'data':null}");
    assertThat(run("").out()).contains("secret a version 1  the secret keeps at most 1 versions\n");
    assertThat(imports()).singleElement().asString().contains("'version':2,'values':null,");
  }

  @Test
  void importRequiresSourceAndRejectsRequestId() {
    assertThat(shell.run("operator import").exitCode()).isEqualTo(ExitCode.USAGE);
    assertThat(run(" --request-id x").err()).contains("already safe to retry");
    assertThat(run("").out()).isEqualTo("""
                  IMPORTED  ALREADY PRESENT  NOT IMPORTED
        versions  0         0                0
        policies  0         0                0
        """);
  }
}
