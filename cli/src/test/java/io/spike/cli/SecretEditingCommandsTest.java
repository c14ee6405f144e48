package io.spike.cli;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.spike.api.Routes;
import io.spike.api.endpoint.AuthEndpoints;
import io.spike.api.endpoint.SecretEndpoints;
import io.spike.cli.line.ExitCode;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.time.temporal.ChronoField;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The requests and error messages of diff, rollback and generated values. */
class SecretEditingCommandsTest {

  private static final String READ = Routes.SECRETS_JSON_READ;
  private static final String WRITE = Routes.SECRETS_JSON_WRITE;
  private static final String READ_METADATA = Routes.SECRETS_METADATA_READ;
  private static final String WRITE_METADATA = Routes.SECRETS_METADATA_WRITE;
  private static final String DELETE = Routes.SECRETS_DELETE;
  private static final String NOT_FOUND = "{'err':'api_not_found'}";
  private static final String DENIED = "{'err':'access_unauthorized'}";
  private static final String BOUND = "{'type':'workload','spiffeId':'spiffe://a/b'}";

  @RegisterExtension
  static final FakeNexus nexus = new FakeNexus();
  private final Shell shell = nexus.shell();

  @BeforeEach
  void setUp() {
    String written = "{'version':9,'lostKeys':[],'neighbours':[]}";
    nexus.respond(READ_METADATA, 404, NOT_FOUND).respond(READ, 404, NOT_FOUND).respond(WRITE, 200, written)
        .respond(Routes.SECRETS_WRITE, 200, written).respond(WRITE_METADATA, 200, "{'warnings':[]}")
        .respond(DELETE, 200, "{'currentVersion':0}")
        .respond(Routes.SECRETS_NAMES, 200, "{'names':[{'path':'a/x'},{'path':'a/y'}],'next':''}");
    secret("a/x", 3, "{'n':1.10}", "{}");
    secret("a/y", 1, "{'k':'hidden'}", "{}");
  }

  private static void secret(String path, long version, String data, String settings) {
    String body = "{'version':" + version + ",'data':" + data + "}";
    nexus.respond(READ + " {'path':'" + path + "','version':" + version + "}", 200, body)
        .respond(READ + " {'path':'" + path + "'}", 200, body).respond(READ_METADATA + " {'path':'" + path + "'}", 200,
            "{'currentVersion':" + version + ",'settings':" + settings + "}");
  }

  private static List<String> writes() {
    return nexus.requests.stream().filter(request -> request.matches("\\S*/(write|delete) .*")).toList();
  }

  @Test
  void personIsPromptedAlthoughServerIgnoresUnlessManaged() {
    nexus.respond(AuthEndpoints.CAPABILITIES.target(), 200,
        "{'operations':['" + SecretEndpoints.READ_METADATA.operation() + "'],'administrator':false}")
        .respond(READ_METADATA + " {'path':'db'}", 200,
            "{'currentVersion':1,'settings':{},'managedKeys':['password']}");
    shell.terminal = true;
    shell.input = "n\n".getBytes(UTF_8);

    assertThat(shell.run("secret put db password=x").err()).contains("a rotation rule manages password");
    assertThat(writes()).isEmpty();
  }

  @Test
  void applyDryRunRejectsInvalidPath() {
    nexus.respond(Routes.SECRETS_TYPED_READ, 404, NOT_FOUND);
    shell.input = "{'tenants':{'t':{'clusters':{'c':{'global_secrets':{'db ':{'type':'raw','value':'v'}}}}}}}"
        .replace('\'', '"').getBytes(UTF_8);

    Shell.Result result = shell.run("apply -f - --dry-run");

    assertThat(result.exitCode()).isEqualTo(ExitCode.USAGE);
    assertThat(result.err()).contains("db '", "white space", "Nothing was changed");
  }

  @ParameterizedTest
  @CsvSource({"expirationDate,2020-01-01T00:00:00Z,'',State:   expired",
      "notBefore,2999-01-01T00:00:00Z,'',State:   not yet valid",
      "expirationDate,2999-01-01T00:00:00Z,'',Expires: 2999-01-01 00:00:00 UTC",
      "expirationDate,2020-01-01T00:00:00Z,' --as-of 2019-06-01',State:   live"})
  void metadataShowsValidityPeriod(String field, String time, String flags, String expected) {
    nexus.respond(Routes.SECRETS_DETAILS, 200, "{'path':'a/x','currentVersion':1,'attributes':{'type':'raw','" + field
        + "':'" + time + "'},'versions':[{'version':1,'state':'live','createdTime':'2019-01-01T00:00:00Z'}]}");

    assertThat(shell.run("secret metadata get a/x" + flags).out()).contains(expected);
  }

  private static void bind(String path, long version) {
    nexus.respond(READ_METADATA + " {'path':'" + path + "'}", 200, "{'currentVersion':" + version
        + ",'secret':{'version':" + version + ",'revision':'r','attributes':" + BOUND + "}}");
  }

  @Test
  void labelUpdateIsMergedAndRetriedAfterWriteConflict() {
    nexus.respond(Routes.SECRETS_TYPED_WRITE, 409, "{'err':'entity_exists'}").onRequest(request -> {
      if (request.startsWith(Routes.SECRETS_TYPED_WRITE))
        bind("b", 1);
      if (request.contains("'revision':'r'"))
        nexus.respond(Routes.SECRETS_TYPED_WRITE, 200, "{}");
    });

    assertThat(shell.run("secret metadata put b --label a=b").exitCode()).isZero();
    assertThat(writes()).hasSize(2).last().asString().contains("'spiffeId':'spiffe://a/b','labels':{'a':'b'}");
  }

  @Test
  void putFailsIfConcurrentlyCreatedSecretRequiresCheckAndSet() {
    nexus.respond(Routes.SECRETS_DETAILS, 404, NOT_FOUND)
        .respond(Routes.SECRETS_TYPED_WRITE, 409, "{'err':'entity_exists'}")
        .onRequest(request -> {
          if (request.startsWith(Routes.SECRETS_TYPED_WRITE)) {
            bind("b", 1);
            nexus.respond(Routes.SECRETS_DETAILS, 200, "{'currentVersion':1,'casRequired':true,'versions':[]}");
          }
        });

    assertThat(shell.run("secret put b k=v --label a=b").err()).contains("requires check-and-set");
    assertThat(writes()).hasSize(1);
  }

  @Test
  void exportSendsGivenPointInTimeWithEveryRead() {
    nexus.respond(Routes.SECRETS_NAMES, 200, "{'names':[],'next':''}", "X-Spike-Position", "1.99");

    for (String moment : List.of("1.5",
        Instant.now().minusMillis(4900).with(ChronoField.MICRO_OF_SECOND, 1).plusNanos(1).toString())) {
      nexus.readModes.clear();
      assertThat(shell.run("export --tenant acme --as-of " + moment).exitCode()).isEqualTo(ExitCode.NOT_FOUND);
      assertThat(nexus.readModes).isNotEmpty().allMatch(mode -> mode.startsWith(moment + " "));
    }
  }

  @Test
  void applyWithPruneReportsWhenNothingExistsToPrune() {
    nexus.respond(Routes.SECRETS_NAMES, 200, "{'names':[],'next':''}");
    shell.input = "{'tenants':{'acme':{'clusters':{'prod':{}}}}}".replace('\'', '"').getBytes(UTF_8);

    assertThat(shell.run("apply --prune -f -").err()).contains("nothing to prune in tenants/acme/clusters/prod/",
        "sealed");
  }

  @Test
  void applyWithPruneOfSingleNamespaceExportScansOnlyThatNamespace() {
    String folder = "tenants/acme/clusters/prod/namespaces/web/";
    nexus.respond(Routes.SECRETS_NAMES, 200, "{'names':[{'path':'" + folder + "secrets/db'}],'next':''}")
        .respond(Routes.SECRETS_TYPED_READ, 200, "{'secret':{'version':1,'attributes':{},"
            + "'creationTimestamp':'2026-01-01T00:00:00Z','lastUpdated':'2026-01-01T00:00:00Z'},'data':{'k':'v'}}")
        .respond(READ_METADATA, 200, "{'currentVersion':1,'newestVersion':1}")
        .respond("/v1/acl/whoami", 200, "{'method':'token','roles':['superuser']}");
    Shell.Result export = shell.run("export --tenant acme --cluster prod --namespace web --as-of 1.5");
    assertThat(export.out()).as(export.err()).contains("\"partial\": true");
    assertThat(shell.run("export --tenant acme --cluster prod --as-of 1.5").out()).contains("web")
        .doesNotContain("partial");

    nexus.requests.clear();
    shell.input = export.out().getBytes(UTF_8);
    assertThat(shell.run("apply --prune -f -").err()).isEmpty();
    assertThat(nexus.requests).filteredOn(request -> request.startsWith(Routes.SECRETS_NAMES)).singleElement()
        .asString().contains("'" + folder + "'");
  }

  @Test
  void applyWarnsAndPromptsBeforePruningNamespaceAbsentFromFile(@TempDir Path directory) throws IOException {
    String folder = "tenants/acme/clusters/prod/namespaces/pay/";
    nexus.respond(Routes.SECRETS_NAMES, 200, "{'names':[{'path':'" + folder + "secrets/db'}],'next':''}");
    secret(folder + "secrets/db", 1, "{}", "{}");
    Path file = Files.writeString(directory.resolve("web.json"),
        "{'tenants':{'acme':{'clusters':{'prod':{'namespaces':{'web':{}}}}}}}".replace('\'', '"'));

    shell.terminal = true;
    shell.input = "n\n".getBytes(UTF_8);
    assertThat(shell.run("apply --prune -f " + file).out()).endsWith("Operation canceled.\n");
    assertThat(writes()).isEmpty();

    shell.terminal = false;
    assertThat(shell.run("apply --prune -f " + file).err()).contains("the file does not name: " + folder, "--yes");
    assertThat(writes()).isEmpty();
    shell.run("apply --prune --yes -f " + file);
    assertThat(writes()).hasSize(1);
  }

  @Test
  void putWithLabelWarnsIfSecretIsAlreadyExpired() {
    nexus.respond(Routes.SECRETS_DETAILS, 404, NOT_FOUND).respond(Routes.SECRETS_TYPED_WRITE, 200,
        "{'secret':{'version':2,'attributes':{'expirationDate':'2001-01-01T00:00:00Z'}}}");

    assertThat(shell.run("secret put b k=v --label a=b").err()).contains("outside its validity period");
  }

  @Test
  void recursiveMoveIsRejectedIfDestinationPathFallsInsideSource() {
    nexus.respond(Routes.SECRETS_NAMES, 200, "{'names':[{'path':'a/b/b/x'}],'next':''}");

    assertThat(shell.run("secret move -r a/b a").err()).contains("a/b/b/x would become a/b/x");
    assertThat(writes()).isEmpty();
  }

  @Test
  void recursiveDeletePromptsAndReportsProgress() {
    assertThat(shell.run("secret delete -r a --dry-run").out()).isEqualTo("would delete a/x\nwould delete a/y\n");
    assertThat(shell.run("secret delete -r a").exitCode()).isEqualTo(ExitCode.USAGE);
    shell.terminal = true;
    shell.input = "n\n".getBytes(UTF_8);
    assertThat(shell.run("secret delete -r a").out()).contains("2 secrets under a/?", "canceled");
    assertThat(writes()).isEmpty();

    nexus.respond(DELETE + " {'path':'a/y','versions':[],'all':true}", 401, DENIED);
    Shell.Result result = shell.run("secret delete -r a --yes");
    assertThat(result.out()).isEqualTo("deleted a/x\n");
    assertThat(result.err()).contains("a/y was not deleted", "after 1 of 2 secrets");
  }

  @Test
  void recursiveDeleteIncludesExpiredSecretWithOlderLiveVersions() {
    nexus.respond(Routes.SECRETS_NAMES, 200,
        "{'names':[{'path':'a/expired','deleted':true},{'path':'a/gone','deleted':true}],'next':''}")
        .respond(Routes.SECRETS_DETAILS, 200, "{'versions':[{'version':1,'state':'live'}]}")
        .respond(Routes.SECRETS_DETAILS + " {'path':'a/gone'}", 200, "{'versions':[{'version':1,'state':'deleted'}]}")
        .respond(Routes.SECRETS_UNDO_PLAN, 200, "{'steps':[],'checked':2,'next':''}");

    assertThat(shell.run("secret delete -r a --yes").out()).isEqualTo("deleted a/expired\n");
  }

  @Test
  void diffShowsValuesOnlyOnRequest() {
    secret("b", 1, "{'same':'<','gone':'s1','port':'5','deep':{'s2':1}}", "{}");
    secret("c", 2, "{'same':'\\u003c','port':5,'deep':{'s3':1},'new':null}", "{}");

    Shell.Result masked = shell.run("secret diff b c");
    assertThat(masked.exitCode()).isEqualTo(ExitCode.CHANGES);
    assertThat(masked.out()).isEqualTo("--- b (version 1)\n+++ c (version 2)\n~ deep\n- gone\n+ new\n~ port\n");
    assertThat(shell.run("secret diff b c -f json").out()).contains("\"removed\"").doesNotContain("s1", "s2", "s3");
    assertThat(shell.run("secret diff b c --show-values").out()).endsWith("+ new: null\n- port: \"5\"\n+ port: 5\n");
    nexus.readModes.clear();
    assertThat(shell.run("secret diff b --as-of 1.7"))
        .isEqualTo(new Shell.Result(0, "", "spike: no differences between b (version 1) and b (version 1)\n"));
    assertThat(nexus.readModes).extracting(mode -> mode.split(" ", -1)[0]).containsExactly("null", "1.7");
  }

  @Test
  void rollbackUsesCasOnCurrentVersion() {
    nexus.respond(READ + " {'path':'a/x','version':1}", 200, "{'version':1,'data':{'n':[true]}}");

    assertThat(shell.run("secret rollback a/x -v 2").err())
        .contains("Version 2 of a/x does not exist or is not readable");
    assertThat(shell.run("secret rollback a/x -v 1").exitCode()).isZero();
    assertThat(writes()).containsExactly(WRITE + " {'path':'a/x','data':{'n':[true]},'cas':3}");
  }

  @Test
  void generatedValuesFollowAlphabetAndAreNotPrinted() {
    shell.environment.put("SPIKE_NO_ARGV_SECRETS", "true");

    assertThat(shell.run("secret put a --generate k --generate l")).isEqualTo(new Shell.Result(0, "OK\n", ""));
    shell.run("secret patch a --generate k=200 --alphabet custom:xy");

    assertThat(writes().getFirst()).matches(".*'k':'([A-Za-z0-9]{32})','l':'(?!\\1)[A-Za-z0-9]{32}'.*");
    assertThat(writes().getLast()).matches(".*'k':'(?=x*y)(?=y*x)[xy]{200}'.*");
  }

  @ParameterizedTest
  @CsvSource(delimiter = '|', quoteCharacter = '"', textBlock = """
      secret copy a a                              | onto itself
      secret move a/x a/                           | onto itself
      secret copy -r a a/b                         | into itself
      secret move -r a/ a                          | into itself
      secret copy a b --request-id r               | safe to run again
      secret delete a --dry-run                    | --dry-run requires --recursive
      secret delete -r a -v 1                      | cannot be used with --versions
      secret rollback a                            | specify the version
      secret put a --generate k=hunter2            | the length of 'k' must be a number from 1 to 4096.
      secret put a --generate k --generate k=5     | more than once
      secret put a k=v --generate k                | both set and generated
      secret put a k=v --alphabet hex              | --alphabet requires --generate
      secret put a --generate k --alphabet custom:aab | each once
      secret put a k=v --json -                    | cannot be used with key=value
      secret put a --json -                        | expected a JSON object
      secret get a --typed -f env                  | requires the format json or yaml
      secret metadata put a                        | nothing to change
      secret metadata put a --cas-required yes     | must be true or false
      secret put a k=v --type vault                | --type must be workload, kubernetes or raw
      secret put a k=v --expiration-date 2026-13-01 | --expiration-date: '2026-13-01' is not a time
      secret put a k=v --not-before 99999999d      | --not-before must be in the years 1970 to 9999
      secret put a k=v --label a=b --request-id r  | --label cannot be used with --request-id
      secret metadata put a --label a=b --remove-label a | cannot be in both
      secret list --expires-within 1.42            | '1.42' is not a time
      secret list -l app --deleted                 | --deleted cannot be used with --selector
      apply                                        | specify one file with -f
      apply -f - --request-id r                    | safe to run again
      export --tenant Acme                         | --tenant is not a valid tenant name
      export --cluster a/b                         | --cluster must be one path segment
      """)
  void invalidArgumentsFailBeforeConnecting(String command, String message) {
    Shell.Result result = shell.run(command);

    assertThat(result.exitCode()).isEqualTo(ExitCode.USAGE);
    assertThat(result.err()).contains(message);
    assertThat(shell.connections).hasValue(0);
  }
}
