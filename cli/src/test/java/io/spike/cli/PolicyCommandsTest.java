package io.spike.cli;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.spike.cli.Shell.Result;
import io.spike.cli.line.ExitCode;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Output matches upstream SPIKE's byte for byte; exit codes do not. */
class PolicyCommandsTest {

  private static final String PUT = "/v1/acl/policy";
  private static final String GET = PUT + "?action=get";
  private static final String LIST = PUT + "?action=list";
  private static final String DELETE = PUT + "?action=delete";
  private static final String LINT = "/v1/acl/lint";
  private static final String P1 = "{'id':'p1','name':'p1','spiffiedPattern':'^spiffe://a/.*$','pathPattern':'^db/.*$',"
      + "'permissions':['read','write'],'createdAt':'2026-01-02T03:04:05.6Z','updatedAt':'2026-01-02T03:05:00Z',"
      + "'version':3}";
  private static final String P2 = "{'id':'p2','name':'p2','spiffiedPattern':'^spiffe://b$','pathPattern':'^api$',"
      + "'permissions':['super'],'createdAt':'2026-01-02T03:04:05Z','updatedAt':'2026-01-02T03:04:05Z','version':1}";
  private static final String NO_FILTER = "{'spiffeidPattern':'','pathPattern':''}";

  private static final String NO_FINDINGS = "{'findings':[],'unchecked':0}";

  @RegisterExtension
  static final FakeNexus nexus = new FakeNexus();

  private final Shell shell = nexus.shell();

  @TempDir
  Path directory;

  @BeforeEach
  void setUp() {
    shell.directory = directory;
  }

  private void file(String name, String text) throws IOException {
    Files.createDirectories(directory.resolve(name).getParent());
    Files.writeString(directory.resolve(name), text);
  }

  private static void assertDone(Result result, String out) {
    assertThat(result.err()).isEmpty();
    assertThat(result.out()).isEqualTo(out);
    assertThat(result.exitCode()).isEqualTo(0);
  }

  @Test
  void createFailsIfPolicyExists() {
    nexus.respond(PUT, 200, "{}");
    String command = "policy create --name p1 --spiffe-id-pattern ^spiffe://a/.*$ --path-pattern ^db/.*$ --permissions read,write";
    assertDone(shell.run(command), "Policy created successfully.\n");
    assertThat(nexus.requests).containsExactly(PUT + " {'name':'p1','spiffeidPattern':'^spiffe://a/.*$',"
        + "'pathPattern':'^db/.*$','permissions':['read','write'],'cas':0}",
        LINT + " {'policies':[{'name':'p1','spiffeidPattern':'^spiffe://a/.*$','pathPattern':'^db/.*$',"
            + "'permissions':['read','write']}]}");
    nexus.respond(PUT, 409, "{'err':'entity_exists'}");
    Result exists = shell.run(command);
    assertThat(exists.err()).isEqualTo("Error: Policy 'p1' already exists.\n");
    assertThat(exists.exitCode()).isEqualTo(ExitCode.CONFLICT);
  }

  /** The templates are the policies of upstream SPIKE's multi-tenancy guide. */
  @Test
  void createUsesTemplateAndFlagsOverrideIt() {
    nexus.respond(PUT, 200, "{}");
    shell.environment.put("SPIKE_TRUST_ROOT", "example.org");
    assertDone(shell.run("policy create --template tenant-workload-read --tenant pepsi"),
        "Policy created successfully.\n");
    assertThat(nexus.requests.getFirst()).isEqualTo(PUT + " {'name':'pepsi-workload-read',"
        + "'spiffeidPattern':'^spiffe://example\\\\.org/tenant/pepsi/workload/.*$','pathPattern':'^tenants/pepsi/.*$',"
        + "'permissions':['read'],'cas':0}");
    nexus.requests.clear();
    shell.run("policy create --template tenant-admin --tenant coca --name boss --permissions read,list");
    assertThat(nexus.requests.getFirst()).isEqualTo(PUT + " {'name':'boss',"
        + "'spiffeidPattern':'^spiffe://example\\\\.org/tenant/coca/admin$','pathPattern':'^tenants/coca/.*$',"
        + "'permissions':['read','list'],'cas':0}");
    assertThat(shell.run("policy create --template tenant-admin").err())
        .isEqualTo("Error: --tenant must be a tenant name: 1 to 63 lowercase letters, digits and hyphens.\n");
    assertThat(shell.run("policy create --template tenant-king --tenant coca").err())
        .isEqualTo("Error: --template must be one of tenant-workload-read, tenant-workload-write, tenant-admin.\n");
  }

  @Test
  void invalidArgumentsFailBeforeConnecting() {
    assertThat(shell.run("policy create --name p1").err()).isEqualTo("Error: All flags are required.\n"
        + "  --spiffe-id-pattern is missing\n  --path-pattern is missing\n  --permissions is missing\n");
    String rest = " --spiffe-id-pattern ^spiffe://a$ --path-pattern ^db$ --permissions ";
    assertThat(shell.run("policy create --name p1" + rest + "read,x").err()).isEqualTo(
        "Error: [access_invalid_permission] invalid permission: 'x'. valid permissions: 'read, write, list, execute, super, put, metadata, get, delete, undelete'\n");
    assertThat(shell.run("policy create --name " + "p".repeat(251) + rest + "read").err())
        .isEqualTo("Error: name must be at most 250 bytes long, not 251.\n");
    assertThat(shell.run("policy get").err()).isEqualTo("Error: Invalid input provided: a policy name is required.\n");
    assertThat(shell.run("policy list --path-pattern a --spiffe-id-pattern b").exitCode()).isEqualTo(ExitCode.USAGE);
    assertThat(shell.run("policy apply --prune" + " --name p1" + rest + "read").err())
        .isEqualTo("Error: --prune requires --file.\n");
    assertThat(shell.run("policy apply -f x --request-id 7").err())
        .isEqualTo("Error: --request-id cannot be used with --file, which is already safe to retry.\n");
    assertThat(shell.connections).hasValue(0);
  }

  @Test
  void getPrintsSameTextYamlAndJsonAsGoSpike() {
    nexus.respond(GET, 200, P1);
    assertDone(shell.run("policy get p1"),
        "POLICY DETAILS\n=============\n\nName: p1\nSPIFFE ID Pattern: ^spiffe://a/.*$\n"
            + "Path Pattern: ^db/.*$\nPermissions: read, write\nCreated At: 2026-01-02T03:04:05Z\n"
            + "Updated At: 2026-01-02T03:05:00Z\n\n");
    assertDone(shell.run("policy get --name p1 -f yaml"), """
        id: p1
        name: p1
        spiffeidpattern: ^spiffe://a/.*$
        pathpattern: ^db/.*$
        permissions:
        - read
        - write
        createdat: 2026-01-02T03:04:05.6Z
        updatedat: 2026-01-02T03:05:00Z
        idregex: null
        pathregex: null
        """);
    assertThat(shell.run("policy get p1 -f json").out()).startsWith("{\n  \"id\": \"p1\",\n  \"name\": \"p1\",\n"
        + "  \"spiffiedPattern\": \"^spiffe://a/.*$\",\n  \"pathPattern\": \"^db/.*$\",\n  \"permissions\": [\n");
    assertThat(nexus.requests).hasSize(3).allMatch((GET + " {'id':'p1'}")::equals);
    nexus.respond(GET, 404, "{'err':'api_not_found'}");
    assertThat(shell.run("policy get p1").exitCode()).isEqualTo(ExitCode.NOT_FOUND);
  }

  @Test
  void getShowsRequestedVersion() {
    nexus.respond(GET + " {'id':'p1','version':3}", 200, P1);
    assertThat(shell.run("policy get p1 --version 3").out()).startsWith("POLICY DETAILS\n=============\n\nName: p1\n");
    assertThat(shell.run("policy get p1 -v x").err()).isEqualTo("Error: Invalid version number: x\n");
  }

  @Test
  void historyPrintsAllPages() {
    String history = "/v1/acl/history";
    String admin = "'time':'2026-01-02T03:05:00Z','actor':'spiffe://a/admin'}";
    nexus.respond(history + " {'name':'p1','from':0}", 200,
        "{'changes':[{'version':12,'deleted':true,'position':'1.57',"
            + admin + ",{'version':12,'deleted':false,'position':'1.42'," + admin + "],'next':9}");
    nexus.respond(history + " {'name':'p1','from':9}", 200,
        "{'changes':[{'version':11,'deleted':false,'position':'1.9'," + admin + "]}");
    assertDone(shell.run("policy history p1"), """
        VERSION  CHANGE   POSITION  TIME                  BY
        12       deleted  1.57      2026-01-02T03:05:00Z  spiffe://a/admin
        12       written  1.42      2026-01-02T03:05:00Z  spiffe://a/admin
        11       written  1.9       2026-01-02T03:05:00Z  spiffe://a/admin
        """);
    assertThat(shell.run("policy history --name p1 -f json").out())
        .startsWith("{\n  \"changes\": [\n    {\n      \"version\": 12,\n      \"deleted\": true,\n")
        .endsWith("      \"actor\": \"spiffe://a/admin\"\n    }\n  ]\n}\n");
    assertThat(shell.run("policy history p1 -f yaml").out()).startsWith("""
        changes:
        - version: 12
          deleted: true
          position: "1.57"
          time: 2026-01-02T03:05:00Z
          actor: spiffe://a/admin
        - version: 12
        """);
    nexus.respond(history + " {'name':'p2','from':0}", 404, "{'err':'api_not_found'}");
    assertThat(shell.run("policy history p2").exitCode()).isEqualTo(ExitCode.NOT_FOUND);
    assertThat(shell.run("policy history").err())
        .isEqualTo("Error: Invalid input provided: a policy name is required.\n");
  }

  @Test
  void listShowsNames() {
    nexus.respond(LIST, 200, "{'policies':[" + P1 + "," + P2 + "]}");
    assertDone(shell.run("policy list"), "POLICIES\n========\n\nName: p1\n--------\n\nName: p2\n--------\n\n\n");
    assertThat(shell.run("policy list -f json").out())
        .startsWith("[\n  {\n    \"id\": \"p1\",\n    \"name\": \"p1\",\n");
    assertThat(shell.run("policy list -f yaml").out()).startsWith("- id: p1\n  name: p1\n").contains("\n- id: p2\n");
    nexus.respond(LIST, 200, "{'policies':[]}");
    assertDone(shell.run("policy list --path-pattern ^db$"), "No policies found.\n");
    assertThat(nexus.requests.getLast()).isEqualTo(LIST + " {'spiffeidPattern':'','pathPattern':'^db$'}");
    assertDone(shell.run("policy list -f json"), "[]\n");
  }

  @ParameterizedTest
  @CsvSource({"y,true", "Y,true", "yes,false", "n,false", "'',false"})
  void deletePromptsAndUsesCas(String input, boolean deletes) {
    nexus.respond(GET, 200, P1).respond(DELETE, 200, "{}");
    shell.terminal = true;
    shell.input = (input + "\n").getBytes(UTF_8);
    assertDone(shell.run("policy delete p1"), "Are you sure you want to delete policy 'p1'? (y/N): "
        + (deletes ? "Policy deleted successfully.\n" : "Operation canceled.\n"));
    assertThat(nexus.requests.contains(DELETE + " {'id':'p1','cas':3}")).isEqualTo(deletes);
    assertDone(shell.run("policy delete p1 --yes"), "Policy deleted successfully.\n");
  }

  @Test
  void applyWritesOnlyChangedPolicies() throws IOException {
    file("policies/p1.yaml",
        "name: p1\nspiffeidPattern: '^spiffe://a/.*$'\npathPattern: ^db/.*$\npermissions: [read, write]\n");
    file("policies/deep/p2.json",
        "{\"name\":\"p2\",\"spiffeidPattern\":\"^spiffe://b$\",\"pathPattern\":\"^api$\",\"permissions\":[\"read\"]}");
    file("policies/readme.txt", "no policy");
    file("p3.yml",
        "name: p3\nspiffeidPattern: ^spiffe://c$\npathPattern: ^c$\npermissions:\n  - list\ndescription: ignored\n");
    nexus.respond(LIST, 200, "{'policies':[" + P1 + "," + P2 + "]}").respond(PUT, 200, "{}").respond(LINT, 200,
        NO_FINDINGS);
    assertDone(shell.run("policy apply -f policies -f p3.yml --dry-run"), """
          p1
        ~ p2
            - permissions: super
            + permissions: read
        + p3
            + spiffeidPattern: ^spiffe://c$
            + pathPattern: ^c$
            + permissions: list
        """);
    assertThat(nexus.requests).hasSize(2).endsWith(LIST + " " + NO_FILTER);
    assertDone(shell.run("policy apply --file policies --file p3.yml"), "Policy 'p1' applied successfully\n"
        + "Policy 'p2' applied successfully\nPolicy 'p3' applied successfully\n");
    assertThat(nexus.requests.subList(4, nexus.requests.size())).containsExactly(
        PUT + " {'name':'p2','spiffeidPattern':'^spiffe://b$','pathPattern':'^api$','permissions':['read'],'cas':1}",
        PUT + " {'name':'p3','spiffeidPattern':'^spiffe://c$','pathPattern':'^c$','permissions':['list'],'cas':0}");
  }

  @Test
  void applyReadsAllDocumentsAndDeduplicatesSymlinks() throws IOException {
    String p1 = "name: p1\nspiffeidPattern: ^spiffe://a/.*$\npathPattern: ^db/.*$\npermissions: [read, write]\n";
    String p2 = "name: p2\nspiffeidPattern: ^spiffe://b$\npathPattern: ^api$\npermissions: [super]\n";
    file("p1.yaml", "---\n" + p1 + "---\n" + p2 + "---\n");
    nexus.respond(LIST, 200, "{'policies':[" + P1 + "," + P2 + "]}").respond(LINT, 200, NO_FINDINGS);
    assertDone(shell.run("policy apply -f p1.yaml --prune --dry-run"), "  p1\n  p2\n");
    file("p1.yaml", p1);
    file("mounted/data/p2.yaml", p2);
    Files.createSymbolicLink(directory.resolve("mounted/p2.yaml"), Path.of("data/p2.yaml"));
    Files.createSymbolicLink(directory.resolve("current"), Path.of("mounted"));
    assertDone(shell.run("policy apply -f p1.yaml -f current --prune --dry-run"), "  p1\n  p2\n");
  }

  @Test
  void pruneDeletesUnlistedPoliciesAfterConfirmation() throws IOException {
    file("p1.yaml", "name: p1\nspiffeidPattern: ^spiffe://a/.*$\npathPattern: ^db/.*$\npermissions: [read, write]\n");
    nexus.respond(LIST, 200, "{'policies':[" + P1 + "," + P2 + "]}").respond(DELETE, 200, "{}");
    String shown = "- p2\n    - spiffeidPattern: ^spiffe://b$\n    - pathPattern: ^api$\n    - permissions: super\n";
    assertDone(shell.run("policy apply -f p1.yaml --prune --dry-run"), "  p1\n" + shown);
    shell.terminal = true;
    shell.input = "n\n".getBytes(UTF_8);
    assertThat(shell.run("policy apply -f p1.yaml --prune").out())
        .isEqualTo(shown + "Delete 1 policy that is not in the files? (y/N): Operation canceled.\n");
    shell.terminal = false;
    assertThat(nexus.requests).noneMatch(request -> request.startsWith(DELETE));
    assertDone(shell.run("policy apply -f p1.yaml --prune --yes"),
        shown + "Policy 'p1' applied successfully\nPolicy 'p2' deleted\n");
    assertThat(nexus.requests.getLast()).isEqualTo(DELETE + " {'id':'p2','cas':1}");
  }

  @ParameterizedTest
  @CsvSource({"get p1 -f yaml,1", "get p1 -f json,1", "list -f yaml,2", "list -f json,2"})
  void printedPoliciesReapplyUnchanged(String command, int count) {
    nexus.respond(GET, 200, P1).respond(LIST, 200, "{'policies':[" + P1 + "," + P2 + "]}");
    shell.input = shell.run("policy " + command).out().getBytes(UTF_8);
    Result unchanged = shell.run("policy apply -f - --dry-run");
    assertThat(unchanged.out()).as(unchanged.err()).isEqualTo(count == 1 ? "  p1\n" : "  p1\n  p2\n");
  }

  @ParameterizedTest
  @CsvSource(delimiter = '|', quoteCharacter = '`', textBlock = """
      name: p~name: q~           | -, line 2: invalid YAML: found duplicate key name
      name: p~pathPattern: 'x~~  | in what starts on line 2
      {"name": "p",~"a" "b"}     | -, line 2: invalid YAML
      name: p~x: \1y~            | -, line 2: invalid YAML: a control character must be
      ~~name: p~effect: deny~    | -, line 3: unknown field 'effect'
      - ~- {name: p,~  x: 1}~    | -, line 2: unknown field 'x'
      ---~---~<<: {x: 1}~        | -, line 3: unknown field 'x'
      []                         | -: is empty; expected a policy
      """)
  void policyFileErrorNamesLine(String text, String message) {
    shell.input = text.replace('~', '\n').getBytes(UTF_8);
    assertThat(shell.run("policy apply -f -").err()).contains(message);
    assertThat(nexus.requests).isEmpty();
  }

  @Test
  void invalidFileFailsBeforeConnecting() throws IOException {
    file("p.yaml", "name: p\nspiffeidPattern: \"^spiffe://a\\.b$\"\n");
    assertThat(shell.run("policy apply -f p.yaml").err())
        .startsWith("Error: " + directory.resolve("p.yaml") + ", line 2: invalid YAML at column ")
        .contains("backslash in single quotes");
    file("p.yaml", "name: p\nspiffeidPattern: ^spiffe://a$\npathPattern: ^x$\n");
    assertThat(shell.run("policy apply -f p.yaml").err())
        .isEqualTo("Error: " + directory.resolve("p.yaml") + ", line 1: permissions must be a non-empty list.\n");
    file("p.yaml", "- p\n");
    assertThat(shell.run("policy apply -f p.yaml").err())
        .isEqualTo("Error: " + directory.resolve("p.yaml") + ", line 1: a policy must be a map of fields.\n");
    Files.write(directory.resolve("p.yaml"), "name: pässe\n".getBytes(StandardCharsets.ISO_8859_1));
    assertThat(shell.run("policy apply -f p.yaml").err())
        .isEqualTo("Error: " + directory.resolve("p.yaml") + ", line 1: invalid UTF-8; save the file as UTF-8.\n");
    assertThat(shell.run("policy apply --file none.yaml").err())
        .isEqualTo("Error: Error reading policy file: [fs_file_open_failed] file none.yaml does not exist\n");
    String valid = "name: p\nspiffeidPattern: ^spiffe://a$\npathPattern: ^x$\npermissions: [read]\n";
    file("d/1.yaml", valid);
    file("d/2.yaml", valid);
    assertThat(shell.run("policy apply -f d").err())
        .isEqualTo("Error: " + directory.resolve("d/2.yaml") + ", line 1: policy 'p' is defined more than once.\n");
    assertThat(shell.connections).hasValue(0);
  }

  @Test
  void explainNamesDecidingPolicyAndSetsExitCode() {
    String explain = "/v1/acl/explain";
    String command = "why spiffe://a/b db/x";
    String p1 = "{'name':'p1','version':3,'position':'1.42'}";
    nexus.respond(explain, 200, "{'allowed':true,'reason':'policy p1 version 3','policy':" + p1 + ",'near':[]}");
    assertDone(shell.run(command), "Allowed: policy p1 version 3, written at 1.42\n");
    assertThat(nexus.requests).containsExactly(explain + " {'spiffeid':'spiffe://a/b','path':'db/x','action':'read'}");
    assertDone(shell.run(command + " -f yaml"), "allowed: true\nreason: policy p1 version 3\npolicy:\n  name: p1\n"
        + "  version: 3\n  position: \"1.42\"\nnear: []\n");
    nexus.respond(explain, 200, "{'allowed':false,'reason':'no policy allows read','policy':null,'near':["
        + "{'name':'p2','version':1,'position':'1.40','missing':'does not grant this permission'}]}");
    Result denied = shell.run(command);
    assertThat(denied.out()).isEqualTo(
        "Denied: no policy allows read\n  policy p2 version 1, written at 1.40, does not grant this permission\n");
    assertThat(denied.exitCode()).isEqualTo(ExitCode.DENIED);
    assertThat(shell.run(command + " --format json").out()).isEqualTo("""
        {
          "allowed": false,
          "reason": "no policy allows read",
          "policy": null,
          "near": [
            {
              "name": "p2",
              "version": 1,
              "position": "1.40",
              "missing": "does not grant this permission"
            }
          ]
        }
        """);
    assertThat(shell.run("why db --action read").err()).contains("require a subject and a path");
    assertThat(shell.run("why a db --action fetch").err())
        .startsWith("Error: [access_invalid_permission] invalid permission: 'fetch'");
  }

  @Test
  void lintChecksStoredOrFilePolicies() throws IOException {
    nexus.respond(LINT, 200, "{'findings':[],'unchecked':0}");
    assertDone(shell.run("policy lint"), "");
    assertThat(nexus.requests).containsExactly(LINT + " {'policies':[]}");
    file("p/p1.yaml", "name: p1\nspiffeidPattern: ^spiffe://a.b$\npathPattern: ^db/.*$\npermissions: [read]\n");
    nexus.respond(LINT, 200, "{'findings':[{'policy':'p1','rule':'unescaped-dot','text':'a dot'}],'unchecked':2}");
    Result found = shell.run("policy lint p");
    assertThat(nexus.requests.getLast()).isEqualTo(LINT
        + " {'policies':[{'name':'p1','spiffeidPattern':'^spiffe://a.b$','pathPattern':'^db/.*$','permissions':['read']}]}");
    assertThat(found.out()).isEqualTo("p1: unescaped-dot: a dot\n");
    assertThat(found.exitCode()).isEqualTo(ExitCode.USAGE);
    assertThat(shell.run("policy lint --format yaml").out())
        .isEqualTo("findings:\n- policy: p1\n  rule: unescaped-dot\n  text: a dot\nunchecked: 2\n");
    shell.run("policy lint --tenant acme");
    assertThat(nexus.requests.getLast()).isEqualTo(LINT + " {'tenant':'acme','policies':[]}");
  }

  @Test
  void createSucceedsIfCallerMayNotLintPolicy() {
    nexus.respond(PUT, 200, "{}").respond(LINT, 401, "{'err':'access_unauthorized'}");
    Result result = shell
        .run("policy create --name p --spiffe-id-pattern ^spiffe://a$ --path-pattern ^db$ --permissions read");
    assertThat(result.exitCode()).isZero();
    assertThat(result.err()).isEmpty();
  }

  @Test
  void writePrintsLintFindings() throws IOException {
    file("p1.yaml", "name: p1\nspiffeidPattern: ^spiffe://a.b$\npathPattern: ^db/.*$\npermissions: [read]\n");
    nexus.respond(PUT, 200, "{}").respond(LIST, 200, "{'policies':[]}").respond(LINT, 200,
        "{'findings':[{'policy':'p1','rule':'unescaped-dot','text':'a dot'}],'unchecked':0}");
    String warning = "spike: p1: unescaped-dot: a dot\n";
    assertThat(shell.run("policy apply -f p1.yaml"))
        .isEqualTo(new Result(ExitCode.OK, "Policy 'p1' applied successfully\n", warning));
    assertThat(shell.run("policy create --name p1 --spiffe-id-pattern ^spiffe://a.b$ --path-pattern ^db/.*$"
        + " --permissions read")).isEqualTo(new Result(ExitCode.OK, "Policy created successfully.\n", warning));
  }
}
