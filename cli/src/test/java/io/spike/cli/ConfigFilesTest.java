package io.spike.cli;

import static org.assertj.core.api.Assertions.assertThat;

import io.spike.cli.config.file.ConfigSchema;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ConfigFilesTest {

  @Test
  void publishedSchemaMatchesTheReader() throws IOException {
    Path file = Path.of("../docs/config.schema.json");
    if (System.getProperty("spike.regenerate") != null)
      Files.writeString(file, ConfigSchema.text());
    assertThat(Files.readString(file)).as("regenerate it with -Dspike.regenerate").isEqualTo(ConfigSchema.text());
  }

  @ParameterizedTest
  @CsvSource(delimiter = '|', quoteCharacter = '`', textBlock = """
      []                                                        | : is empty
      {name: a}                                                 | , line 1: kind must be one of
      {kind: Tenant, name: a, limits: {secret: 1}}              | , line 1: unknown field 'limits.secret'
      {kind: Tenant, name: a, limits: {secrets: 1.5}}           | , line 1: limits.secrets must be a whole number
      {kind: Tenant, name: a, closedToOperator: yes}            | , line 1: closedToOperator must be true or false
      {kind: Tenant, name: a, name: b}                          | , line 1: invalid YAML: found duplicate key
      {kind: Audit, tenant: null}                               | , line 1: tenant must be a string
      {kind: Audit, tenant: ''}                                 | , line 1: tenant is empty
      [{kind: Audit}, {kind: Audit}]                            | , line 1: Audit is already defined in
      {kind: Issuer, name: a, roles: [{name: b}]}               | , line 1: roles[0].spiffeId is required
      {kind: Issuer, name: a, clientSecret: hunter2}            | , line 1: clientSecret can only be (stored)
      {kind: TransitKey, name: a, autoRotateSeconds: 5}         | , line 1: auto rotate period
      {kind: Rotation, name: tenants/a/db}                      | , line 1: name is the path within the tenant
      """)
  void rejectsInvalidInputBeforeConnecting(String text, String error, @TempDir Path directory) throws IOException {
    Files.writeString(Files.createDirectories(directory.resolve("config/team")).resolve("a.YML"), text);
    Shell shell = Shell.connectedTo(Shell.UNREACHABLE);
    shell.directory = directory;
    Shell.Result result = shell.run("config apply -f config");
    assertThat(result.exitCode()).isEqualTo(1);
    assertThat(result.err()).contains("config/team/a.YML" + error).doesNotContain("hunter2");
    assertThat(shell.connections).hasValue(0);
  }
}
