package io.spike.cli;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.nio.charset.StandardCharsets.UTF_16;
import static java.nio.charset.StandardCharsets.UTF_16LE;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import ch.qos.logback.classic.Level;
import ch.qos.logback.classic.Logger;
import io.spike.api.IncidentItem;
import io.spike.api.IncidentRequest;
import io.spike.api.Limits;
import io.spike.api.endpoint.IncidentEndpoints;
import io.spike.cli.line.ExitCode;
import io.spike.client.SpikeClient;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.PrintStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.slf4j.LoggerFactory;

/** Each test is a tenant's pilot. The node is not shared, because an open incident appears in everyone's rotation debt. */
@SuppressWarnings("NullAway.Init")
class LeakedValueCommandIT {

  private static final ByteArrayOutputStream AUDIT_STREAM = new ByteArrayOutputStream();
  private static final ByteArrayOutputStream SERVER_LOG = new ByteArrayOutputStream();
  private static final Logger SERVER_LOGGER = (Logger) LoggerFactory.getLogger("io.spike");
  private static PrintStream standardError;
  private static RealNexus nexus;
  private static int tenants;

  private final String key = newKey();
  private String root;
  private Shell pilot;

  @BeforeAll
  static void start(@TempDir Path data) throws Exception {
    standardError = System.err;
    System.setErr(new PrintStream(SERVER_LOG, true, UTF_8));
    SERVER_LOGGER.setLevel(Level.DEBUG);
    nexus = new RealNexus(data, Map.of(), true, AUDIT_STREAM::write);
  }

  @AfterAll
  static void stop() {
    SERVER_LOGGER.setLevel(null);
    System.setErr(standardError);
    standardError.print(SERVER_LOG.toString(UTF_8));
    nexus.close();
    for (ByteArrayOutputStream log : List.of(SERVER_LOG, AUDIT_STREAM)) {
      assertThat(log.toString(UTF_8)).isNotEmpty().doesNotContain("sk_live_");
    }
  }

  @BeforeEach
  void createTenant() {
    String tenant = "t" + ++tenants;
    root = "tenants/" + tenant + "/";
    pilot = nexus.shell("spike/pilot/scope/tenants/" + tenant);
    nexus.run("secret put " + root + "stripe STRIPE_KEY=" + key + " OTHER_TOKEN=" + newKey() + " port=5432");
  }

  private static String newKey() {
    return "sk_live_7xQ" + UUID.randomUUID().toString().replace("-", "Z");
  }

  private Shell.Result search(String text, String flags, int exitCode) {
    return search(text.getBytes(UTF_8), flags, exitCode);
  }

  private Shell.Result search(byte[] input, String flags, int exitCode) {
    pilot.input = input;
    return run("incident open --value - " + flags, exitCode);
  }

  private Shell.Result run(String command, int exitCode) {
    Shell.Result result = pilot.run(command);
    assertThat(result.exitCode()).as("%s: %s", command, result).isEqualTo(exitCode);
    assertThat(result.out() + result.err()).doesNotContain(key);
    return result;
  }

  @Test
  void leakedTokenIsRevokedAloneUnlessItIsBatch() {
    String tenant = root.split("/", -1)[1];
    nexus.run("auth issuer create approle --approle --tenant " + tenant,
        "auth role put approle ci --token-creation allow --spiffe-id /tenant/" + tenant + "/ci --tenant " + tenant,
        "access grant " + root + "approle:ci " + root + " --as reader");
    VaultTokens tokens = new VaultTokens(nexus, tenant + "/");
    String leaked = tokens.logIn("ci");
    String other = tokens.logIn("ci");
    String child = tokens.create(leaked, "{}");
    String ended = tokens.logIn("ci");
    run("auth revoke-tokens --accessor " + tokens.post("auth/token/lookup-self", "", ended, "data", "accessor"), 0);

    String printed = search("level=debug token=" + leaked + " previous=" + ended, "--reason log", 0).out();
    try (SpikeClient client = nexus.client("spike/pilot/scope/tenants/" + tenant)) {
      assertThat(client.call(IncidentEndpoints.GET_INCIDENT, new IncidentRequest(tenant + "/1", "", "")).items())
          .flatMap(IncidentItem::accessors).as("what the console offers to revoke")
          .containsExactly(tokens.post("auth/token/lookup-self", "", leaked, "data", "accessor"));
    }
    assertThat(printed).doesNotContain(leaked, "revoke-tokens " + root);
    String command = printed.replaceFirst("(?s).*spike (auth revoke-tokens --accessor \\S+).*", "$1");
    run(command.substring(0, command.length() - 8), ExitCode.USAGE);
    run(command, 0);

    assertThat(List.of(leaked, child, other))
        .map(token -> nexus.shellWithToken(token).run("secret get " + root + "stripe").exitCode() == 0)
        .containsExactly(false, false, true);
    assertThat(pilot.run("incident get 1").out()).contains("Access to end: 1 of 1 resolved");
    assertThat(search(tokens.create(other, "{'type':'batch'}"), "--reason log", 0).out())
        .contains("spike auth revoke-tokens " + root + "approle:ci").doesNotContain("--accessor");
  }

  private void replace(int exitCode) {
    pilot.input = newKey().getBytes(UTF_8);
    run("incident replace 1 STRIPE_KEY --yes", exitCode);
  }

  private List<String> withOldKey(String... secrets) {
    return Stream.of(secrets).filter(each -> nexus.run("secret get " + root + each).out().contains(key)).toList();
  }

  private void assertNoIncident() {
    run("incident get 1", ExitCode.NOT_FOUND);
  }

  @Test
  void findsHoldersAndReaders() {
    nexus.run("secret put " + root + "web .env=PORT=80\nPAY_SECRET=" + key + "\nMAIL_TOKEN=" + newKey() + "\n",
        "secret put " + root + "old url=https://app:" + key + "@pay.example.org/v1",
        "secret put " + root + "deleted key=" + Base64.getEncoder().encodeToString(key.getBytes(UTF_8)),
        "secret delete " + root + "deleted");
    nexus.expose("ann", root + "old");
    nexus.run("secret put " + root + "old url=none");
    nexus.expose("bob", root + "old");

    assertThat(search(key + "\n", "", ExitCode.OK).out()).containsPattern("old +1 +url +spiffe://spike.ist/ann ")
        .containsPattern("deleted +1 +key").containsPattern("web +1 \\(current\\) +.env")
        .contains("about a leaked value", "spike incident replace").doesNotContain("bob", "OTHER_TOKEN", "MAIL_TOKEN");
    assertThat(search(key, "-f json", ExitCode.OK).out()).contains("\"readers\"", "spike.ist/ann", "\"value\"");
  }

  @Test
  void replacingOnlyLeakedValueFinishesIncident() {
    search(key, "", ExitCode.OK);
    assertThat(run("audit rotation-debt --check", ExitCode.CHANGES).out()).contains("STRIPE_KEY");
    run("incident close 1", ExitCode.CONFLICT);

    replace(ExitCode.OK);
    run("incident close 1", ExitCode.CONFLICT);
    run("incident resolve 1 --replaced --reason revoked --yes", ExitCode.OK);
    run("incident close 1", ExitCode.OK);

    nexus.run("secret put " + root + "again key=" + key);
    run("audit rotation-debt --check", ExitCode.CHANGES);
    run("incident get 1 --check", ExitCode.CHANGES);
  }

  @Test
  void copyFromAfterLeakGetsNoNewValue() {
    nexus.run("secret put " + root + "web .env=PORT=80\nSTRIPE_KEY=" + key + "\n");
    Instant leaked = Instant.now();
    nexus.run("secret put " + root + "planted key=" + key);
    search(key, "--since " + leaked, ExitCode.OK);

    replace(ExitCode.CHANGES);

    assertThat(withOldKey("stripe", "web", "planted")).containsExactly("planted");
  }

  @Test
  void removedOriginalDoesNotMakePlantedCopyTrusted() {
    nexus.run("secret put " + root + "planted key=" + key, "secret patch " + root + "stripe port=1",
        "secret destroy " + root + "stripe --versions 1 --yes");
    search(key, "", ExitCode.INCOMPLETE);

    replace(ExitCode.CHANGES);

    assertThat(withOldKey("stripe", "planted")).hasSize(2);
  }

  @Test
  void secondRunFindsSameIncident() {
    search(key, "", ExitCode.OK);
    String other = newKey();
    nexus.run("secret put " + root + "a-copy key=" + key + " token=" + other);

    assertThat(search("KEY=" + key, "", ExitCode.OK).err()).contains("/1 is already open");
    assertThat(search(key + "\n" + other, "", ExitCode.OK).out()).contains("/2 about");
  }

  @Test
  void matchesOnlyWholeWords() {
    for (String text : List.of("curl -H 'Authorization: Bearer %s' https://example.org", "{\"a\":\"%s\"}",
        "It is %s.\nSorry")) {
      assertThat(search(text.formatted(key), "--dry-run", ExitCode.OK).out()).contains(root + "stripe")
          .doesNotContain("OTHER_TOKEN");
    }
    for (String text : List.of(key.substring(1), key.substring(0, key.length() - 1), key + "x")) {
      assertThat(search(text, "", ExitCode.NOT_FOUND).out()).contains("no incident was opened");
    }
    assertNoIncident();
  }

  @Test
  @Tag("nightly")
  void findsPasswordsOfAnyShape() {
    List<String> values = List.of("hunter", "correct horse battery", "a=b;c:d@e/f#1",
        "wJalrXUtnFEMI/K7MDENG/bPxRfiCY+EXAMPLEKEY==",
        "pässwörd",
        "-----BEGIN PRIVATE KEY-----\nMC4CAQAwBQYDK2VwBCIEINTuctv5E1hK\n1bbY8fdp+K06/nwoy/HU++CXqI9EdVhC\n-----END PRIVATE KEY-----");
    for (String value : values) {
      String path = root + "shape" + values.indexOf(value);
      assertThat(pilot.run("secret", "put", path, "password=" + value, "OTHER_TOKEN=" + newKey()).exitCode()).isZero();
      assertThat(search((value + "\n").replace("\n", "\r\n"), "--dry-run", ExitCode.OK).out())
          .contains(path, "spike incident replace")
          .doesNotContain("OTHER_TOKEN");
    }
  }

  @Test
  void unrecognizedValueExposesItsSecret() {
    nexus.run("secret patch " + root + "stripe door=marmalade");

    assertThat(search("marmalade", "-f json", ExitCode.INCOMPLETE).out()).contains("leaked in version 2");

    nexus.run("secret patch " + root + "stripe STRIPE_KEY=" + newKey() + " OTHER_TOKEN=" + newKey());
    run("incident resolve 1 --replaced --reason revoked --yes", ExitCode.OK);
    assertThat(run("incident close 1", ExitCode.CONFLICT).out()).contains("unrecognized_value");
  }

  @Test
  void matchThatScansTakeForSettingIsGap() {
    nexus.run("secret put " + root + "words a=marmalade b=rhubarb", "secret put " + root + "named password=quince",
        "secret patch " + root + "stripe door=marmalade gate=quince");

    assertThat(search("marmalade", "--dry-run", ExitCode.INCOMPLETE).err()).contains(root + "stripe version 2");
    assertThat(search("quince", "--dry-run", ExitCode.OK).out()).contains("stripe#gate");
  }

  @Test
  void markedValueIsNotReportedAsAbsent() {
    nexus.run("secret metadata put " + root + "stripe --non-secret-key STRIPE_KEY");

    assertThat(search(key, "", ExitCode.INCOMPLETE).err()).contains(root + "stripe version 1", "remove the mark");
  }

  @Test
  void markedCopyKeepsIncidentOpen() {
    nexus.run("secret put " + root + "web .env=PORT=80\nBUILD=" + key + "\n",
        "secret metadata put " + root + "web --non-secret-key BUILD");
    pilot.input = key.getBytes(UTF_8);
    pilot.run("incident open --value -");
    replace(ExitCode.OK);
    run("incident resolve 1 --replaced --reason revoked --yes", ExitCode.OK);

    assertThat(run("incident close 1", ExitCode.CONFLICT).out()).contains("marked_value", root + "web");
  }

  @Test
  void markedNeighborIsOnlyNoted() {
    String file = "STRIPE_KEY=" + key + "\nBUILD=" + newKey();
    nexus.run("secret put " + root + "web .env=" + file, "secret metadata put " + root + "web --non-secret-key BUILD");

    assertThat(search(file, "--dry-run", ExitCode.OK).err()).contains("marked as not secret", root + "web");
  }

  @Test
  void colorsOfBuildLogAreIgnored() {
    search("Using \033[1;32m" + key + "\033[0m\nDone", "--dry-run", ExitCode.OK);
  }

  @Test
  void reasonMustNotHaveValueInsideWord() {
    search(key, "--reason leak-" + key, ExitCode.USAGE);
    search("PORT=80\nKEY=" + key, "--reason leak-" + key, ExitCode.USAGE);
    search("STRIPE_SECRET_KEY_V2=" + key + "\nHOST=payments.example.org",
        "--dry-run --reason STRIPE_SECRET_KEY_V2,payments.example.org", ExitCode.OK);
  }

  @Test
  void settingIsNamedWithoutIncident() {
    assertThat(search("5432", "", ExitCode.NOT_FOUND).err()).contains("only settings", root + "stripe");
  }

  @Test
  void readsFilesAsEditorsSaveThem(@TempDir Path directory) throws IOException {
    pilot.directory = directory;
    Files.writeString(directory.resolve("leak.txt"), "\ufeff" + key + "\r\nPORT=5432\r\nTOKEN=" + newKey() + "\r\n");
    Shell.Result result = run("incident open --value @leak.txt --dry-run", ExitCode.OK);
    assertThat(result.out()).contains(root + "stripe");
    assertThat(result.err()).contains("1 possible credential without a match");
    assertThat(search(key.getBytes(UTF_16), "", ExitCode.USAGE).err()).contains("save the file as UTF-8");
    assertThat(search(key.getBytes(UTF_16LE), "", ExitCode.USAGE).err()).contains("UTF-8");
    assertThat(search((key + " é").getBytes(ISO_8859_1), "", ExitCode.USAGE).err()).contains("UTF-8");
  }

  @Test
  void inputIsLimitedToOneMebibyte() {
    String largest = "x".repeat(Limits.MAX_VALUE_BYTES - key.length() - 1) + "\n" + key;

    search(largest, "--dry-run", ExitCode.OK);
    assertThat(search(largest + "\n", "", ExitCode.USAGE).err()).contains("limit");
  }

  @Test
  void mistakesAreRefusedWithoutPrintingValue() {
    for (String arguments : List.of("--value %s", "--value=%s", "--value @%s", "--value - %s", "--value - --value %s",
        "--value - --reason key:%s", "--value - --block", "--value - --until 1h",
        "--value - --since 2200-01-01T00:00:00Z", "")) {
      pilot.input = key.getBytes(UTF_8);
      run("incident open " + arguments.replace("%s", key), ExitCode.USAGE);
    }
    assertThat(search("", "", ExitCode.USAGE).err()).contains("empty");
    assertThat(search(" \r\n", "", ExitCode.USAGE).err()).contains("empty");
    assertThat(run("incident open " + key, ExitCode.NOT_FOUND).err()).contains("--value -");
    assertNoIncident();
  }

  @Test
  void removedVersionMakesResultIncomplete() {
    nexus.run("secret patch " + root + "stripe port=1", "secret destroy " + root + "stripe --versions 1 --yes");

    assertThat(search(newKey(), "", ExitCode.INCOMPLETE).err()).contains("destroyed, pruned");
    assertNoIncident();
    assertThat(search(key, "", ExitCode.INCOMPLETE).err()).contains("versions of " + root + "stripe");
  }

  @Test
  void unsearchableTextIsNamed() {
    String nested = "a%" + "25".repeat(30) + "41";
    nexus.run("secret put " + root + "deep text=" + nested);

    assertThat(search(key, "", ExitCode.INCOMPLETE).err()).contains(root + "deep version 1");
    assertThat(search(nested, "", ExitCode.USAGE).err()).contains("too deeply encoded");
  }
}
