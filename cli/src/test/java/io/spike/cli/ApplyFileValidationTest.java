package io.spike.cli;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.spike.api.Limits;
import io.spike.cli.line.ExitCode;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** {@code spike apply} rejects an invalid file before it connects. */
class ApplyFileValidationTest {

  private static final String SECRET = "tenants.acme.clusters.prod.namespaces.web.secrets.db";

  private static String errors(String file) {
    Shell shell = Shell.connectedTo(Shell.UNREACHABLE);
    shell.input = file.replace('\'', '"').getBytes(UTF_8);
    Shell.Result result = shell.run("apply -f -");
    assertThat(result.exitCode()).as(result.err()).isEqualTo(ExitCode.USAGE);
    assertThat(shell.connections).hasValue(0);
    assertThat(result.err()).startsWith("Error: Nothing was changed").doesNotContain("hunter2");
    return result.err();
  }

  private static String withSecrets(String secrets) {
    return "{'tenants':{'acme':{'clusters':{'prod':{'namespaces':{'web':{'secrets':{\n" + secrets + "}}}}}}}}";
  }

  @ParameterizedTest
  @CsvSource(delimiter = '|', quoteCharacter = '"', textBlock = """
      'value':'hunter2'                                     | .type is required
      'type':'raw'                                          | .value is required
      'type':'hunter2','value':''                           | .type must be workload, kubernetes or raw
      'type':['raw'],'value':''                             | .type must be a string
      'type':'raw','value':['hunter2']                      | .value must be a string or a JSON object
      'type':'raw','value':null                             | .value must be a string or a JSON object
      'type':'raw','value':'hunter2','value':'hunter2'      | .value appears more than once
      'type':'raw','value':{'a':[{'hunter2':1,'hunter2':2}]} | .value has a key that appears more than once
      'type':'kubernetes','value':{'hunter2!':''}           | .value has a key that Kubernetes does not allow
      'type':'workload','value':'hunter2'                   | .spiffeId is required for the type workload
      'type':'raw','value':'','spiffeId':'spiffe://a/b'     | .spiffeId is allowed only for the type workload
      'type':'raw','value':'','spiffeID':'hunter2'          | .spiffeID is not a known field
      'type':'raw','value':'','notBefore':'hunter2'         | .notBefore must be a timestamp
      'type':'raw','value':'','notBefore':'1969-01-01T00:00:00Z' | .notBefore must be in the years 1970 to 9999
      'type':'raw','value':'','notBefore':'2030-01-01T00:00:00','expirationDate':'2030-01-01T01:00:00+01:00' | .expirationDate must be later
      'type':'raw','value':'','metadata':{'label':{}}       | .metadata.label is not a known field
      'type':'raw','value':'','metadata':{'labels':{'a':1}} | .metadata.labels.a must be a string
      'type':'raw','value':'','metadata':{'labels':{'a':'hunter2!'}} | .metadata.labels has an invalid value for 'a'
      'type':'raw','value':'','metadata':{'lastUpdated':5}  | .metadata.lastUpdated must be a string
      """)
  void invalidSecretDefinitionErrorNamesFieldAndLine(String fields, String message) {
    assertThat(errors(withSecrets("'db':{" + fields + "}"))).contains("standard input, line 2: " + SECRET + message)
        .hasLineCount(2);
  }

  @ParameterizedTest
  @CsvSource(delimiter = '|', quoteCharacter = '`', textBlock = """
      {}                                                   | tenants is required
      {'tenants':{}} {}                                    | there is more data
      {'tenants':hunter2}                                  | invalid JSON at column
      {'tenants':{'acme':{                                 | invalid JSON at column
      {'tenant':{}}                                        | tenant is not a known field; expected tenants
      {'tenants':{'Acme':{}}}                              | tenants.Acme is not a valid tenant name
      {'tenants':{'a':{},'a':{}}}                          | tenants.a appears more than once
      {'tenants':{'a':{'clusters':{'x/y':{}}}}}            | tenants.a.clusters["x/y"] is not a valid name
      {'tenants':{'a':{'clusters':{'..':{}}}}}             | tenants.a.clusters[".."] is not a valid name
      {'tenants':{'a':{'clusters':{'x\\n':{}}}}}           | must not contain control characters
      {'tenants':{'a':{'clusters':{'c':null}}}}            | tenants.a.clusters.c must be a JSON object
      {'tenants':{'a':{'clusters':{'c':{'secrets':{}}}}}}  | expected namespaces, global_secrets or partial
      {'tenants':{'a':{'clusters':{'c':{'partial':'yes'}}}}} | c.partial must be true or false
      {'tenants':{'a':{'clusters':{'c':{'namespaces':{'':{}}}}}}} | namespaces[""] is not a valid name
      """)
  void invalidFileStructureErrorNamesField(String file, String message) {
    assertThat(errors(file)).contains(message).hasLineCount(2);
  }

  @Test
  void emptyInputIsNamedAsSuch() {
    assertThat(errors("\n")).contains("standard input is empty");
  }

  @Test
  void allErrorsAreReportedWithLineNumbers() {
    assertThat(errors(withSecrets("""
        'valid':{'type':'raw','value':'','metadata':null,'spiffeId':null,'notBefore':null},
        'DB':{'value':'hunter2',
          'type':'kubernetes'},
        'big':{'type':'raw','value':'%s'},
        'deep':{'type':'raw','value':{'a':%s}},
        '%s':{'type':'raw','value':''}
        """.formatted("x".repeat(Limits.MAX_VALUE_BYTES), "[".repeat(99) + "]".repeat(99), "n".repeat(460)))).lines()
        .skip(1)).satisfiesExactly(
            error -> assertThat(error).contains("line 4: ", ".DB.type kubernetes requires a valid Secret name"),
            error -> assertThat(error).contains("line 5: ", ".big.value must be at most 1048576 bytes"),
            error -> assertThat(error).contains("line 6: ", ".deep.value is nested too deeply"),
            error -> assertThat(error).contains("line 7: ", "its path must be at most 500 bytes"));
  }

  @ParameterizedTest
  @CsvSource(delimiter = '|', quoteCharacter = '`', textBlock = """
      value: *hunter2                         | line 4: an alias refers to no complete anchor
      value: &a {b: *a}                       | line 4: an alias refers to no complete anchor
      value: &hunter2                         | line 4: a value is missing
      value: #hunter2                         | line 4: a value is missing
      value: !hunter2                         | line 4: a tag is not supported
      value: !!binary hunter2                 | line 4: a tag is not supported
      value: {{hunter2}}                      | line 4: a key must be text
      value: @hunter2                         | line 4: invalid YAML at column 12
      value: hunter2: x                       | line 4: invalid YAML at column 19
      value: 'hunter2~    type: raw           | in what starts on line 4
      value: '\\hunter2'                      | line 4: invalid YAML
      value: '\\UFFFFFFFF hunter2'            | line 4: invalid YAML
      value: '\\ud800 hunter2'                | line 4: a string is not well-formed
      value: hunter2\1x                       | line 4: invalid YAML: a control character
      value:~\t  a: hunter2                   | line 5: invalid YAML at column 1; use spaces instead of tabs
      value: hunter2\u2028x                    | line 4: YAML versions disagree
      value: 1234                             | line 4: secrets.db.value must be a string or a mapping; quote it
      value: {<<: hunter2}                    | line 4: '<<' must merge mappings
      value:~      a: hunter2~      a: b      | line 6: secrets.db.value has a key that appears more than once
      value: hunter2~  db: {value: b}         | line 5: secrets.db appears more than once
      value: hunter2~---~folder: b            | line 6: a second YAML document starts here
      value: a~    password: hunter2          | line 5: secrets.db.password is not a known field
      value: a~    valueJson: '{}'            | line 4: secrets.db.value cannot be combined with valueJson
      valueJson: '[hunter2'                   | line 4: secrets.db.valueJson must hold a JSON object
      value: a~  spike-rotator/a: {value: b}  | line 5: secrets["spike-rotator/a"] is in spike-rotator/
      value: a~partial: yes                   | line 5: partial must be true or false
      """)
  void invalidYamlErrorNamesLineAndNoValue(String lines, String message) {
    assertThat(errors("folder: tenants/acme\nsecrets:\n  db:\n    " + lines.replace("~", "\n") + "\n"))
        .contains(message).hasLineCount(2);
  }

  @ParameterizedTest
  @CsvSource(delimiter = '|', quoteCharacter = '`', textBlock = """
      secrets: {a: {value: b}}     | folder is required
      folder: a                    | secrets is required
      {'folder':'','secrets':{}}   | folder must not be empty
      hunter2                      | the file must be a mapping
      `# hunter2`                  | the file must be a mapping
      """)
  void invalidFolderFileIsRejected(String file, String message) {
    assertThat(errors(file)).contains(message).hasLineCount(2);
  }

  @Test
  void yamlThatExpandsOrNestsWithoutBoundIsRejected() {
    StringBuilder aliases = new StringBuilder("a0: &a0 " + "x".repeat(1000) + "\n");
    for (int i = 1; i < 10; i++) {
      aliases.append("a" + i + ": &a" + i + " [" + ("*a" + (i - 1) + ",").repeat(50) + "]\n");
    }
    assertThat(errors(aliases.toString())).contains("expand to more than 64 MiB");
    assertThat(errors("a: " + "[".repeat(5000))).contains("line 1: the nesting is too deep");
  }

  @ParameterizedTest
  @CsvSource(delimiter = '|', quoteCharacter = '`', textBlock = """
      apply --prune -f - | folder: a~partial: true~secrets: {}                | it is marked as partial
      apply -f -         | folder: a~sops:~  mac: ENC[AES256_GCM,data:x]      | still encrypted with sops
      export a --tenant b | ``                                                | --tenant cannot be used with FOLDER
      export a --format csv | ``                                              | must be json or yaml
      """)
  void unsafeOrAmbiguousCommandFailsBeforeConnecting(String command, String input, String message) {
    Shell shell = Shell.connectedTo(Shell.UNREACHABLE);
    shell.input = input.replace("~", "\n").getBytes(UTF_8);
    Shell.Result result = shell.run(command);
    assertThat(result.exitCode()).isEqualTo(ExitCode.USAGE);
    assertThat(result.err()).contains(message);
    assertThat(shell.connections).hasValue(0);
  }

  @Test
  void longErrorListIsTruncated() {
    assertThat(errors("{'tenants':{" + "'a':{},".repeat(30) + "'b':{}}}")).hasLineCount(22).endsWith("and 9 more.\n");
  }
}
