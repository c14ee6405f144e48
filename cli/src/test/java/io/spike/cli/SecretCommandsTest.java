package io.spike.cli;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.params.provider.Arguments.arguments;

import io.spike.api.Routes;
import io.spike.api.endpoint.AuthEndpoints;
import io.spike.api.endpoint.PolicyEndpoints;
import io.spike.cli.Shell.Result;
import io.spike.cli.line.ExitCode;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Output matches upstream SPIKE's byte for byte; exit codes do not. */
class SecretCommandsTest {

  private static final String WRITE = "/v1/secrets/write";
  private static final String WRITTEN = "{'version':2,'lostKeys':[],'neighbours':[]}";
  private static final String GET = "/v1/store/secrets?action=get";
  private static final String LIST = "/v1/store/secrets?action=list";
  private static final String NAMES = "/v1/secrets/names";
  private static final String DELETE = "/v1/secrets/delete";
  private static final String UNDELETE = "/v1/secrets/undelete";
  private static final String DESTROY = "/v1/secrets/destroy";
  private static final String DETAILS = "/v1/secrets/details";
  private static final String TWO_KEYS = "{'data':{'user':'app','password':'<s&c>'}}";
  private static final String TWO_NAMES = "{'names':[{'path':'a'},{'path':'b/c'}],'next':''}";
  private static final String TWO_VERSIONS = "{'path':'a','currentVersion':2,'maxVersions':10,"
      + "'createdTime':'2026-01-02T03:04:05Z','updatedTime':'2026-01-02T03:04:06Z','readTime':'2026-01-02T03:04:07Z','versions':["
      + "{'version':2,'state':'live','restorable':false,'createdTime':'2026-01-02T03:04:06Z','endedTime':null,"
      + "'writtenBy':'spiffe://a/b','keys':['k']},"
      + "{'version':1,'state':'deleted','restorable':true,'createdTime':'2026-01-02T03:04:05.6Z',"
      + "'endedTime':'2026-01-02T03:05:00Z','writtenBy':'spiffe://a/b','keys':['k','x y']}]}";

  @RegisterExtension
  static final FakeNexus nexus = new FakeNexus();

  private final Shell shell = nexus.shell();

  static Stream<Arguments> outputs() {
    String rule = "-".repeat(50);
    return Stream.of(
        arguments("secret put a/b user=app password=x=y", WRITE, WRITTEN, "OK\n",
            "{'path':'a/b','values':{'password':'x=y','user':'app'}}"),
        arguments("secret put a k=", WRITE, WRITTEN, "OK\n", "{'path':'a','values':{'k':''}}"),
        arguments("secret put a k=2 k=2", WRITE, WRITTEN, "OK\n", "{'path':'a','values':{'k':'2'}}"),
        arguments("secret put a --literal k=- j=@x", WRITE, WRITTEN, "OK\n",
            "{'path':'a','values':{'j':'@x','k':'-'}}"),
        arguments("secret get a", GET, TWO_KEYS, "password: <s&c>\nuser: app\n", "{'path':'a'}"),
        arguments("secret get a user", GET, TWO_KEYS, "app\n", "{'path':'a'}"),
        arguments("secret get a -v 3", GET, TWO_KEYS, "password: <s&c>\nuser: app\n", "{'path':'a','version':3}"),
        arguments("secret get --version=3 a user", GET, TWO_KEYS, "app\n", "{'path':'a','version':3}"),
        arguments("secret get a -f json", GET, TWO_KEYS,
            "{\n    \"password\": \"\\u003cs\\u0026c\\u003e\",\n    \"user\": \"app\"\n}\n", "{'path':'a'}"),
        arguments("secret get a user -f j", GET, TWO_KEYS, "\"app\"\n", "{'path':'a'}"),
        arguments("secret get a -f yaml", GET, TWO_KEYS, "password: <s&c>\nuser: app\n\n", "{'path':'a'}"),
        arguments("secret get a user -f y", GET, TWO_KEYS, "app\n\n", "{'path':'a'}"),
        arguments("secret get a k", GET, "{'data':{'k':''}}", "\n", "{'path':'a'}"),
        arguments("secret get a", GET, "{'data':{'k':''}}", "k: \n", "{'path':'a'}"),
        arguments("secret get a -f json", GET, "{'data':{}}", "{}\n", "{'path':'a'}"),
        arguments("secret list", NAMES, TWO_NAMES, "- a\n- b/c\n", "{'prefix':'','deep':true}"),
        arguments("secret list -f json", NAMES, TWO_NAMES, "[\n  \"a\",\n  \"b/c\"\n]\n", "{'prefix':'','deep':true}"),
        arguments("secret list -f yaml", NAMES, TWO_NAMES, "- a\n- b/c\n", "{'prefix':'','deep':true}"),
        arguments("secret delete a", DELETE, "{'currentVersion':0}", "OK\n", "{'path':'a','versions':[0]}"),
        arguments("secret delete a -v 1,2,0", DELETE, "{'currentVersion':0}", "OK\n",
            "{'path':'a','versions':[1,2,0]}"),
        arguments("secret delete a --versions=3", DELETE, "{'currentVersion':0}", "OK\n",
            "{'path':'a','versions':[3]}"),
        arguments("secret undelete a", UNDELETE, "{'currentVersion':0}", "OK\n", "{'path':'a','versions':[0]}"),
        arguments("secret undelete a -v 2", UNDELETE, "{'currentVersion':0}", "OK\n", "{'path':'a','versions':[2]}"),
        arguments("secret metadata get a", DETAILS, TWO_VERSIONS,
            "\nMetadata:\n" + rule + "\nCurrent Version : 2\nOldest Version  : 2\n"
                + "Created Time    : 2026-01-02 03:04:05 UTC\nLast Updated    : 2026-01-02 03:04:06 UTC\n"
                + "Max Versions    : 10\nLast Read       : 2026-01-02 03:04:07 UTC\n" + rule + "\n\nSecret Versions:\n"
                + rule + "\nVersion 1:\n"
                + "  Created: 2026-01-02 03:04:05 UTC\n  Deleted: 2026-01-02 03:05:00 UTC\n"
                + "  State:   deleted, undelete -v 1 restores it\n  Writer:  spiffe://a/b\n  Keys:    k, x y\n"
                + rule
                + "\nVersion 2:\n  Created: 2026-01-02 03:04:06 UTC\n  State:   live\n  Writer:  spiffe://a/b\n"
                + "  Keys:    k\n" + rule + "\n",
            "{'path':'a'}"),
        arguments("secret metadata get a -v 2 -f json", DETAILS,
            TWO_VERSIONS.substring(0, TWO_VERSIONS.indexOf(",{'version':1,")) + "]}", """
                {
                  "versions": {
                    "2": {
                      "createdTime": "2026-01-02T03:04:06Z",
                      "version": 2,
                      "deletedTime": null,
                      "state": "live",
                      "restorable": false,
                      "writtenBy": "spiffe://a/b",
                      "keys": [
                        "k"
                      ]
                    }
                  },
                  "metadata": {
                    "currentVersion": 2,
                    "oldestVersion": 2,
                    "createdTime": "2026-01-02T03:04:05Z",
                    "updatedTime": "2026-01-02T03:04:06Z",
                    "maxVersions": 10,
                    "readTime": "2026-01-02T03:04:07Z"
                  }
                }
                """, "{'path':'a'}"),
        arguments("secret metadata get a -f yaml", DETAILS, TWO_VERSIONS, """
            versions:
              1:
                createdtime: 2026-01-02T03:04:05.6Z
                version: 1
                deletedtime: 2026-01-02T03:05:00Z
                state: deleted
                restorable: true
                writtenby: spiffe://a/b
                keys:
                - k
                - x y
              2:
                createdtime: 2026-01-02T03:04:06Z
                version: 2
                deletedtime: null
                state: live
                restorable: false
                writtenby: spiffe://a/b
                keys:
                - k
            metadata:
              currentversion: 2
              oldestversion: 2
              createdtime: 2026-01-02T03:04:05Z
              updatedtime: 2026-01-02T03:04:06Z
              maxversions: 10
              readtime: 2026-01-02T03:04:07Z
            """, "{'path':'a'}"));
  }

  @ParameterizedTest(name = "{0}")
  @MethodSource("outputs")
  void eachCommandSendsOneRequestAndPrintsGoSpikeOutputFormat(String command, String target, String response,
      String out, String body) {
    nexus.respond(target, 200, response);
    Result result = shell.run(command);
    assertThat(result.exitCode()).isEqualTo(ExitCode.OK);
    assertThat(result.out()).isEqualTo(out);
    assertThat(result.err())
        .isEqualTo(response.startsWith("{'currentVersion'") ? "spike: the secret now has no current version\n" : "");
    // After a delete or undelete, the CLI asks whether it may check for exposed values.
    assertThat(nexus.requests).filteredOn(request -> !request.equals("/v1/acl/whoami"))
        .containsExactly(target + " " + body);
  }

  @Test
  void metadataGetShowsSettingsCustomMetadataAndExpiry() {
    nexus.respond(DETAILS, 200, TWO_VERSIONS
        .replace("'versions':",
            "'casRequired':true,'deleteVersionAfter':'1h0m0s','customMetadata':{'owner':'web'},'versions':")
        .replace("'keys':['k']", "'keys':['k'],'expiryTime':'2026-01-02T04:04:06Z'")
        .replace("'x y']", "'x y'],'expiryTime':'2026-01-02T03:05:00Z'"));
    assertThat(shell.run("secret metadata get a").out()).contains("CAS Required    : true\n",
        "Version Lifetime: 1h0m0s\n", "\nowner: web\n", "  Expired: 2026-01-02 03:05:00 UTC\n",
        "  Expires: 2026-01-02 04:04:06 UTC\n");
    assertThat(shell.run("secret metadata get a -f json").out()).contains("\"casRequired\": true",
        "\"deleteVersionAfter\": \"1h0m0s\"", "\"owner\": \"web\"", "\"expiryTime\": \"2026-01-02T04:04:06Z\"");
    assertThat(shell.run("secret metadata get a -f yaml").out()).contains("  casrequired: true\n", "1h0m0s",
        "  custommetadata:\n    owner: web\n", "    expirytime: 2026-01-02T04:04:06Z\n");
  }

  @ParameterizedTest(name = "{0} with {1}")
  @CsvSource(delimiter = '|', quoteCharacter = '`', textBlock = """
      secret get a nokey | 200 | {'data':{'k':'v'}}                     | 4 | Key not found.
      secret get a -f json nokey | 200 | {'data':{'k':'v'}}             | 4 | Key not found.
      secret get a       | 200 | {'data':{}}                            | 4 | Key not found.
      secret get a       | 200 | {'data':null}                          | 4 | Secret has no data.
      secret get a       | 404 | {'data':null,'err':'api_not_found'}    | 4 | Resource not found.
      secret get a       | 401 | {'data':null,'err':'access_unauthorized'} | 3 | Unauthorized access.
      secret get a -v -1 | 404 | {'data':null,'err':'api_not_found'}    | 4 | Resource not found.
      """)
  void failedGetPrintsGoSpikeMessageAndSetsExitCode(String command, int status, String response, int exitCode,
      String message) {
    nexus.respond(GET, status, response);
    Result result = shell.run(command);
    assertThat(result.exitCode()).isEqualTo(exitCode);
    assertThat(result.out()).isEmpty();
    assertThat(result.err()).startsWith("Error: " + message).hasLineCount(status == 404 ? 2 : 1);
  }

  @ParameterizedTest(name = "status {0} ends with {1}")
  @CsvSource(delimiter = '|', quoteCharacter = '`', textBlock = """
      400 | 1 | Error: Invalid request: 127.0.0.1:PORT responded with status 400.
      409 | 5 | Error: The resource has changed or already exists: 127.0.0.1:PORT responded with status 409.
      429 | 7 | Error: Quota exceeded: 127.0.0.1:PORT responded with status 429.
      500 | 2 | Error: Failed to connect to SPIKE Nexus: 127.0.0.1:PORT responded with status 500.
      """)
  void otherErrorsNameNodeAndStatus(int status, int exitCode, String message) {
    nexus.respondUnchecked(WRITE, status, "{'err':'x'}");
    assertThat(shell.run("secret put a k=v")).isEqualTo(
        new Result(exitCode, "", message.replace("PORT", Integer.toString(nexus.address().getPort())) + "\n"));
  }

  @ParameterizedTest
  @CsvSource({"sealed, 6", "no-leader, 6", "uninitialized, 6", "lagging, 6", "overloaded, 2", "timeout, 2"})
  @Tag("slow")
  void notReadyErrorIncludesReason(String reason, int exitCode) {
    nexus.respond(NAMES, 503, "{'names':[],'next':'','err':'state_not_ready'}", "X-Spike-Reason", reason);
    Result result = shell.run("secret list --timeout 1s");
    assertThat(result.exitCode()).isEqualTo(exitCode);
    assertThat(result.err()).startsWith("Error: ").contains("503 (" + reason + ")").hasLineCount(1);
    assertThat(result.out()).isEmpty();
  }

  @Test
  @Tag("slow")
  void unknownWriteOutcomeSuggestsSafeRetry() {
    nexus.respond(WRITE, 503, "{'err':'state_not_ready'}", "X-Spike-Reason", "timeout");
    assertThat(shell.run("secret put a k=v --timeout 1s --request-id again").err())
        .contains("the write may have been applied: retry it safely with --request-id again");
    nexus.respond(GET, 503, "{'err':'state_not_ready'}", "X-Spike-Reason", "timeout");
    assertThat(shell.run("secret get a --timeout 1s").err()).doesNotContain("may have been applied");
  }

  @Test
  void givenRequestIdIsSent() {
    nexus.respond(WRITE, 200, WRITTEN);
    shell.run("secret put a k=v --request-id mine");
    assertThat(nexus.requestIds).containsExactly("mine");
  }

  @ParameterizedTest(name = "{0}")
  @CsvSource(delimiter = '|', quoteCharacter = '`', textBlock = """
      secret get a --as-of 1.7                           | 1.7 null
      secret metadata get a --as-of 2026-01-02T03:04:05.6Z | 2026-01-02T03:04:05.600Z null
      secret list --as-of 1.7 --consistency local        | 1.7 local
      secret get a --consistency=at-least=1.9            | null at-least=1.9
      secret list --consistency linearizable             | null null
      """)
  void readsSendAsOfAndConsistencyHeaders(String command, String mode) {
    nexus.respond(GET, 200, TWO_KEYS).respond(NAMES, 200, TWO_NAMES).respond(DETAILS, 200, TWO_VERSIONS);
    assertThat(shell.run(command).exitCode()).isEqualTo(ExitCode.OK);
    assertThat(nexus.readModes).containsExactly(mode);
  }

  @Test
  void historicalReadOfErasedValueReportsNoLongerAvailable() {
    nexus.respond(GET, 410, "{'data':null,'err':'value_erased'}", "X-Spike-Message", "its value was erased since");
    assertThat(shell.run("secret get a --as-of 1.7")).isEqualTo(new Result(ExitCode.CONFLICT, "",
        "Error: The requested data is no longer available: 127.0.0.1:" + nexus.address().getPort()
            + " responded: its value was erased since.\n"));
  }

  @ParameterizedTest(name = "{0}")
  @CsvSource(delimiter = '|', quoteCharacter = '`', textBlock = """
      secret get a\u0007b           | Invalid secret path: path must not contain control characters such as newlines and tabs.
      secret get a -v abc            | Invalid version number: abc
      secret delete a -v 1,abc       | Invalid version number: abc
      secret delete a -v -1          | Negative version number: -1
      secret undelete a -v 1,-2      | Negative version number: -2
      secret get a -f xml            | invalid format 'xml'. Valid formats are: human/h/plain/p, json/j, yaml/y, env, dotenv, docker-env, compose, properties
      secret list -f JSON            | invalid format 'JSON'. Valid formats are: human/h/plain/p, json/j, yaml/y
      secret put a novalue           | Invalid key-value pair: argument 1 has no '='.
      secret put a k=v novalue       | Invalid key-value pair: argument 2 has no '='.
      secret destroy a               | specify the versions to destroy permanently with --versions, or use --all.
      secret put a =v                | Invalid key-value pair: argument 1: key name must not be empty.
      secret put a                   | 'spike secret put' expects <path> <key=value>..., but got 1 argument.
      secret get                     | 'spike secret get' expects <path> [key], but got 0 arguments.
      secret get a b c               | 'spike secret get' expects <path> [key], but got 3 arguments.
      secret metadata get            | 'spike secret metadata get' expects <path>, but got 0 arguments.
      secret list a b                | 'spike secret list' expects [folder], but got 2 arguments.
      secret get a --timeout 5  | --timeout: '5' is not a valid duration: expected a value such as 500ms, 30s or 1h30m, at most 24h.
      secret put a k=v --timeout 15m1s | --timeout: the deadline must be at most 15 minutes: a write retried for longer could be applied twice.
      secret get a --timeout 0s | --timeout: '0s' is not a valid duration: expected a value such as 500ms, 30s or 1h30m, at most 24h.
      secret get a --request-id ä    | --request-id: request ID must be printable ASCII.
      secret get a --as-of yesterday | --as-of: 'yesterday' is not a log position or a time; use a form such as 1.42, 2026-01-02T03:04:05Z, '2026-01-02 03:04:05 UTC', 2026-01-02 or 2h (two hours ago).
      secret get a --raw             | --raw applies to a single value; specify its key after the path.
      secret get a -o b              | --output applies to a single value; specify its key after the path.
      secret get a k --output=          | flag '--output' of 'spike secret get' has an empty value; is a shell variable unset?
      secret destroy a --versions=   | flag '--versions' of 'spike secret destroy' has an empty value; is a shell variable unset?
      secret get a k --raw -f json   | --raw cannot be used with another output format.
      secret get a k --raw -f env    | --raw cannot be used with another output format.
      secret get a k --base64 -f docker-env | --base64 cannot be used with another output format.
      secret get a --consistency x   | --consistency: invalid consistency 'x': expected linearizable, at-least=<position> or local.
      secret put a k=- j=-           | 'k' and 'j' cannot both be read from standard input; use --literal to store a dash.
      secret put a k=@/no/such/file  | the file '/no/such/file' for key 'k' does not exist; use --literal to store a value that starts with @.
      secret put a k=- -             | 'k' and '-' cannot both be read from standard input; use --literal to store a dash.
      secret put a @/no/such/file    | the file '/no/such/file' does not exist.
      secret put a --literal @file   | Invalid key-value pair: argument 1 has no '='.
      secret put a -                 | -: expected a JSON object of keys and values.
      secret put a k=v --cas x       | Invalid version number: x
      secret patch a                 | nothing to change; specify key=value, --file or --remove KEY.
      secret patch a k=v --remove k  | the key 'k' cannot be both set and removed.
      secret destroy a --all -v 1    | --all cannot be used with --versions.
      secret get a b c --paths --raw | --raw applies to a single value and cannot be used with --paths.
      secret get a k -k j            | --key cannot be used with a key argument.
      secret put a --env-file /no/such/file | the file '/no/such/file' does not exist.
      run a                          | specify secret paths, then -- and the program, for example: spike run app/db -- ./server --port 80
      run -- a                       | specify secret paths, then -- and the program, for example: spike run app/db -- ./server --port 80
      """)
  void invalidArgumentsFailBeforeConnecting(String command, String message) {
    assertThat(shell.run(command)).isEqualTo(new Result(ExitCode.USAGE, "", "Error: " + message + "\n"));
    assertThat(shell.connections).hasValue(0);
  }

  @ParameterizedTest
  @CsvSource({"'secret\n', secret", "secret, secret", "'secret\n\n', 'secret\n\n'", "'secret\r\n', secret",
      "'two\nlines\n', 'two\nlines\n'", "'two\r\nlines\r\n', 'two\r\nlines\r\n'",
      "'two\nlines', 'two\nlines'"})
  void trailingNewlineIsStrippedOnlyFromSingleLine(String input, String value) {
    nexus.respond(WRITE, 200, WRITTEN);
    shell.input = input.getBytes(UTF_8);
    assertThat(shell.run("secret put a k=- j=1").exitCode()).isEqualTo(ExitCode.OK);
    assertThat(nexus.requests).containsExactly(
        WRITE + " {'path':'a','values':{'j':'1','k':'" + value.replace("\n", "\\n").replace("\r", "\\r") + "'}}");
  }

  @ParameterizedTest
  @ValueSource(strings = {"secret\n", "secret\r\n", "\n", "secret", "two\nlines\n",
      "-----BEGIN KEY-----\nab==\n-----END KEY-----\n"})
  void rawValueRoundTripsExactly(String value, @TempDir Path directory) throws IOException {
    String json = value.replace("\n", "\\n").replace("\r", "\\r");
    nexus.respond(WRITE, 200, WRITTEN).respond(GET, 200, "{'data':{'k':'" + json + "'}}");
    shell.directory = directory;
    Files.writeString(directory.resolve("in"), value);
    assertThat(shell.run("secret put a k=@in --raw").exitCode()).isEqualTo(ExitCode.OK);
    assertThat(nexus.requests).containsExactly(WRITE + " {'path':'a','values':{'k':'" + json + "'}}");
    assertThat(shell.run("secret get a k --raw")).isEqualTo(new Result(ExitCode.OK, value, ""));

    assertThat(shell.run("secret get a k -o -")).isEqualTo(new Result(ExitCode.OK, value, ""));
    Path out = directory.resolve("out");
    assertThat(shell.run("secret get a k -o out")).isEqualTo(new Result(ExitCode.OK, "", ""));
    assertThat(out).hasContent(value).hasSize(value.length());
    assertThat(Files.getPosixFilePermissions(out)).isEqualTo(PosixFilePermissions.fromString("rw-------"));
  }

  @ParameterizedTest
  @CsvSource({"'', '\n'", "one, 'one\n'", "'two\nlines\n', 'two\nlines\n'", "'two\nlines', 'two\nlines\n'"})
  void printedValueEndsWithOneNewline(String value, String printed) {
    nexus.respond(GET, 200, "{'data':{'k':'" + value.replace("\n", "\\n") + "'}}");
    assertThat(shell.run("secret get a k").out()).isEqualTo(printed);
    assertThat(shell.run("secret get a").out()).isEqualTo("k: " + printed);
  }

  @Test
  void putReadsJsonObject() {
    nexus.respond(WRITE, 200, WRITTEN);
    shell.input = "\ufeff{\n  \"user\": \"\u00e4\\n\",\r\n  \"port\": 5432.0, \"tls\": true}\n".getBytes(UTF_8);
    assertThat(shell.run("secret put a - tls=no").out()).isEqualTo("OK\n");
    assertThat(nexus.requests)
        .containsExactly(WRITE + " {'path':'a','values':{'port':'5432.0','tls':'no','user':'\u00e4\\n'}}");
    for (String value : List.of("{\"c\":1}", "[1]", "null")) {
      shell.input = ("{\"data\": " + value + "}").getBytes(UTF_8);
      assertThat(shell.run("secret put a -").err()).isEqualTo(
          "Error: -: the value of 'data' is not a string, number or boolean; use --json FILE to keep nested values,"
              + " or key=@FILE to store a whole file under one key.\n");
    }
  }

  @Test
  void putReadsValueFromFile(@TempDir Path directory) throws IOException {
    nexus.respond(WRITE, 200, WRITTEN);
    Path file = Files.writeString(directory.resolve("value"), "from file\n");
    assertThat(shell.run("secret", "put", "a", "k=@" + file).exitCode()).isEqualTo(ExitCode.OK);
    assertThat(nexus.requests).containsExactly(WRITE + " {'path':'a','values':{'k':'from file'}}");
  }

  @Test
  void putRejectsInvalidUtf8() {
    shell.input = new byte[]{(byte) 0xff, (byte) 0xfe};
    assertThat(shell.run("secret put a k=-").err())
        .isEqualTo("Error: the value of 'k' is not valid UTF-8; store binary files with k=@base64:FILE"
            + " and read them with 'spike secret get --base64'.\n");
  }

  @Test
  void putRejectsOversizedValue() {
    shell.input = new byte[1024 * 1024 + 1];
    assertThat(shell.run("secret put a k=-").err())
        .isEqualTo("Error: the value of 'k' is longer than 1048576 bytes.\n");
  }

  @Test
  void commandLineValuesWarnOnlyOnTerminal() {
    nexus.respond(WRITE, 200, WRITTEN);
    assertThat(shell.run("secret put a k=canary").err()).isEmpty();
    shell.terminal = true;
    assertThat(shell.run("secret put a k=canary").err()).contains("command line").doesNotContain("canary");
    shell.input = "canary".getBytes(UTF_8);
    assertThat(shell.run("secret put a k=-").err()).isEmpty();
  }

  @Test
  void commandLineValuesCanBeForbidden() {
    shell.environment.put("SPIKE_NO_ARGV_SECRETS", "true");
    Result result = shell.run("secret put a k=canary");
    assertThat(result.exitCode()).isEqualTo(ExitCode.USAGE);
    assertThat(result.err()).contains("SPIKE_NO_ARGV_SECRETS=true forbids").doesNotContain("canary").hasLineCount(1);
    nexus.respond(WRITE, 200, WRITTEN);
    shell.input = "canary".getBytes(UTF_8);
    assertThat(shell.run("secret put a k=- empty=").exitCode()).isEqualTo(ExitCode.OK);
  }

  @ParameterizedTest
  @ValueSource(strings = {"-f h", "-f p", "-f plain", "-f human", "--format=h", "-fh"})
  void formatAliasesAreEquivalent(String flag) {
    nexus.respond(NAMES, 200, TWO_NAMES);
    assertThat(shell.run("secret list " + flag).out()).isEqualTo("- a\n- b/c\n");
  }

  @Test
  void connectionErrorNamesNode() throws IOException {
    FakeNexus gone = FakeNexus.started();
    URI address = gone.address();
    gone.close();
    Result result = Shell.connectedTo(address).run("secret list --timeout 200ms");
    assertThat(result).isEqualTo(new Result(ExitCode.UNAVAILABLE, "",
        "Error: Failed to connect to SPIKE Nexus: " + address.getAuthority() + " refused the connection.\n"));
  }

  @Test
  void timeoutFlagOverridesEnvironment() {
    shell.environment.put("SPIKE_HTTP_CLIENT_TIMEOUT", "soon");
    assertThat(shell.run("secret list").err())
        .startsWith("Error: SPIKE_HTTP_CLIENT_TIMEOUT: 'soon' is not a valid duration");
    nexus.respond(NAMES, 200, TWO_NAMES);
    assertThat(shell.run("secret list --timeout 5s").exitCode()).isEqualTo(ExitCode.OK);
  }

  @Test
  void putWarnsAboutDroppedKeysAndSimilarPaths() {
    nexus.respond(WRITE, 200, "{'version':3,'lostKeys':['host','user'],'neighbours':['/a','a/']}");
    assertThat(shell.run("secret put a k=v")).isEqualTo(new Result(ExitCode.OK, "OK\n",
        """
            spike: version 3 drops these keys of the previous version: host, user (use 'spike secret patch' to keep other keys)
            spike: another secret has a path that differs only in slashes: /a
            spike: another secret has a path that differs only in slashes: a/
            """));
  }

  @ParameterizedTest(name = "{0}")
  @CsvSource(delimiter = '|', quoteCharacter = '`', textBlock = """
      secret put a k=v --cas 6            | /v1/secrets/write    | {'path':'a','values':{'k':'v'},'cas':6}
      secret patch a k=v --remove j       | /v1/secrets/write    | {'path':'a','values':{'k':'v'},'patch':true,'removedKeys':['j']}
      secret patch a --remove j --cas 6   | /v1/secrets/write    | {'path':'a','values':{},'patch':true,'removedKeys':['j'],'cas':6}
      secret delete a --cas 6             | /v1/secrets/delete   | {'path':'a','versions':[0],'cas':6}
      secret undelete a -v 5 --cas 6      | /v1/secrets/undelete | {'path':'a','versions':[5],'cas':6}
      secret destroy a --all --cas 6      | /v1/secrets/destroy  | {'path':'a','versions':[0],'all':true,'cas':6}
      """)
  void casConflictReportsCurrentVersion(String command, String target, String body) {
    nexus.respond(target, 409, "{'err':'entity_exists'}", "X-Spike-Current-Version", "7");
    assertThat(shell.run(command))
        .isEqualTo(new Result(ExitCode.CONFLICT, "", "Error: Check-and-set failed: the current version is 7.\n"));
    assertThat(nexus.requests).filteredOn(sent -> !sent.equals(Routes.WHOAMI)).containsExactly(target + " " + body);
  }

  @Test
  void deleteReportsNewCurrentVersion() {
    nexus.respond(DELETE, 200, "{'currentVersion':1}").respond(DESTROY, 200, "{'currentVersion':0}");
    assertThat(shell.run("secret delete a -v 2").err()).isEqualTo("spike: the current version is now 1\n");
    assertThat(shell.run("secret destroy a --all").err()).isEqualTo("spike: the secret now has no current version\n");
  }

  @Test
  void notFoundErrorIncludesServerMessage() {
    nexus.respond(PolicyEndpoints.RESOLVE_SUBJECT.target(), 200, "{'login':'ci:job','logins':['ci:job']}");
    nexus.respond(AuthEndpoints.REVOKE_TOKENS.target(), 404, "{'err':'api_not_found'}", "X-Spike-Message",
        "there is no such issuer");
    assertThat(shell.run("auth revoke-tokens ci:job").err()).startsWith("Error: Resource not found.\n")
        .contains("there is no such issuer");
  }

  @Test
  void singleLineValueLosesByteOrderMarkUnlessRaw() {
    nexus.respond(WRITE, 200, WRITTEN);
    shell.input = "\ufeffs3cret\r\n".getBytes(UTF_8);
    shell.run("secret put a k=-");
    assertThat(nexus.requests.getLast()).contains("'k':'s3cret'");
    shell.run("secret put a k=- --raw");
    assertThat(nexus.requests.getLast()).contains("\ufeffs3cret");
  }

  @Test
  void missingSecretSuggestsSimilarPath() {
    nexus.respond(GET, 404, "{'data':null,'err':'api_not_found'}", "X-Spike-Neighbour", "%2Fa%2Fb%C3%A4");
    assertThat(shell.run("secret get a/bä").err()).isEqualTo("Error: Resource not found; did you mean '/a/bä'?\n");
  }

  @Test
  void listStopsPagingWhenStdoutCloses() {
    nexus.respond(NAMES, 200, "{'names':[{'path':'a'}],'next':'a'}");
    shell.stdoutClosed = true;
    assertThat(shell.run("secret list").exitCode()).isEqualTo(ExitCode.UNAVAILABLE);
    assertThat(nexus.requests).hasSize(1);
  }

  @Test
  void metadataGetFindsVersionOlderThanNewest100() {
    String described = IntStream.rangeClosed(0, 99).mapToObj(i -> "{'version':" + (300 - i)
        + ",'state':'live','restorable':false,'createdTime':'2026-01-02T03:04:06Z','endedTime':null,'writtenBy':'','keys':[]}")
        .collect(Collectors.joining(","));
    nexus
        .respond(DETAILS, 200,
            "{'path':'a','currentVersion':300,'maxVersions':1000,'createdTime':'2026-01-02T03:04:05Z',"
                + "'updatedTime':'2026-01-02T03:04:06Z','versions':[" + described + "]}")
        .respond("/v1/store/secrets/metadata?action=get", 200, "{'versions':{'5':{'createdTime':'2026-01-02T03:04:05Z',"
            + "'version':5,'deletedTime':null}},'metadata':{'currentVersion':300,'oldestVersion':5,'createdTime':"
            + "'2026-01-02T03:04:05Z','updatedTime':'2026-01-02T03:04:06Z','maxVersions':1000}}");
    Result result = shell.run("secret metadata get a -v 5");
    assertThat(result.out()).contains("Oldest Version  : 5\n");
    assertThat(result.err()).isEqualTo("spike: showing only the newest 100 versions\n");
    assertThat(shell.run("secret metadata get a -v 4").exitCode()).isEqualTo(ExitCode.NOT_FOUND);
  }

  @Test
  void listJoinsAllPages() {
    String all = "{'prefix':'','deep':true}";
    nexus.respond(NAMES, 200, "{'names':[{'path':'a'}],'next':'a'}")
        .respond(NAMES + " {'prefix':'','deep':true,'after':'a'}", 200, "{'names':[],'next':'b'}")
        .respond(NAMES + " {'prefix':'','deep':true,'after':'b'}", 200, "{'names':[{'path':'c'}],'next':''}");
    assertThat(shell.run("secret list").out()).isEqualTo("- a\n- c\n");
    assertThat(nexus.requests).hasSize(3).startsWith(NAMES + " " + all);
    assertThat(shell.run("secret list -f json").out()).isEqualTo("[\n  \"a\",\n  \"c\"\n]\n");
  }

  @ParameterizedTest(name = "{0}")
  @CsvSource(delimiter = '|', quoteCharacter = '`', textBlock = """
      secret list b                | {'prefix':'b/','deep':false}                       | - b/c/^- b/d^
      secret list b/ -r            | {'prefix':'b/','deep':true}                        | - b/c/^- b/d^
      secret list `` --deleted     | {'prefix':'','deep':false,'withDeleted':true}      | - b/c/^- b/d (deleted)^
      """)
  void listSendsFilters(String command, String body, String out) {
    boolean deleted = command.contains("--deleted");
    nexus.respond(NAMES, 200,
        "{'names':[{'path':'b/c/','folder':true},{'path':'b/d','deleted':" + deleted + "}],'next':''}");
    String[] words = command.replace("``", "").split(" ", -1);
    assertThat(shell.run(words)).isEqualTo(new Result(ExitCode.OK, out.replace('^', '\n'), ""));
    assertThat(nexus.requests).containsExactly(NAMES + " " + body);
  }

  @Test
  void emptyListIsDistinguishedFromDenial() {
    nexus.respond(NAMES, 200, "{'names':[],'next':''}").respond(LIST, 200, "{'keys':[]}");
    assertThat(shell.run("secret list").out()).isEqualTo("No secrets found.\n");
    assertThat(shell.run("secret list -f json").out()).isEqualTo("[]\n");
    assertThat(shell.run("secret list -f yaml").out()).isEqualTo("[]\n");
    nexus.respond(LIST, 401, "{'keys':null,'err':'access_unauthorized'}");
    assertThat(shell.run("secret list --request-id my-id")).isEqualTo(new Result(ExitCode.DENIED, "",
        "Error: Unauthorized access. For the reason, an administrator can run: spike why my-id\n"));
  }

  @Test
  void getReadsMultiplePaths() {
    nexus.respond(GET + " {'path':'a'}", 200, TWO_KEYS).respond(GET + " {'path':'b'}", 200, "{'data':{'user':'x\\ny'}}")
        .respond(GET + " {'path':'c'}", 404, "{'data':null,'err':'api_not_found'}");
    assertThat(shell.run("secret get --paths b a -k user").out()).isEqualTo("x\ny\napp\n");
    assertThat(shell.run("secret get --paths b a").out())
        .isEqualTo("b:\nuser: x\ny\n\na:\npassword: <s&c>\nuser: app\n\n");
    assertThat(shell.run("secret get --paths b a -k user -f json").out())
        .isEqualTo("{\n    \"b\": \"x\\ny\",\n    \"a\": \"app\"\n}\n");
    assertThat(shell.run("secret get --paths b a -f yaml").out())
        .isEqualTo("b:\n  user: |-\n    x\n    y\na:\n  password: <s&c>\n  user: app\n");
    assertThat(shell.run("secret get --paths a c"))
        .isEqualTo(new Result(ExitCode.NOT_FOUND, "", "Error: Resource not found: c.\n"));
  }
}
