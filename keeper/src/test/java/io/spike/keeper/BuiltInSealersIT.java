package io.spike.keeper;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static org.assertj.core.api.Assertions.assertThat;

import io.spike.api.ShardStorage;
import io.spike.identity.SpiffeId;
import io.spike.identity.dev.DevWorkloadApi;
import io.spike.identity.dev.Registrations;
import io.spike.keeper.sealer.HsmRestarts;
import io.spike.testkit.Prerequisites;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.awaitility.Awaitility;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Keeper processes save and load their shard with SoftHSM, and with moto as AWS KMS. */
@Tag("clients")
class BuiltInSealersIT {

  private static final Path SOFTHSM = Path.of("/usr/lib/softhsm/libsofthsm2.so");
  private static final Path JAVA_BIN = Path.of(System.getProperty("java.home"), "bin");
  // Digits alone also occur in the log's timestamps and durations, which the test searches for the PINs.
  private static final String PIN = "pin-246813";
  private static final String WRONG_PIN = "pin-999999";

  @TempDir
  Path directory;
  private final KeeperFixture fixture = new KeeperFixture();
  /** The whole environment of each program, apart from PATH. */
  private final Map<String, String> environment = new HashMap<>();
  private Path file;
  private int port;
  private KeeperClient nexus;
  private @Nullable Process keeper;

  @BeforeEach
  void prepare() throws Exception {
    fixture.manage(DevWorkloadApi.start(fixture.authority, true)).listen(directory.resolve("api.sock"),
        Registrations.everyone(SpiffeId.parse("spiffe://spike.ist/spike/keeper")));
    file = directory.resolve("shards");
    URI address = KeeperFixture.unusedAddress();
    port = address.getPort();
    nexus = fixture.client(fixture.nexus(), List.of(address));
    environment.putAll(Map.of("SPIFFE_ENDPOINT_SOCKET", "unix://" + directory.resolve("api.sock"), "HOME",
        directory.toString(), "SPIKE_KEEPER_SEALED_FILE", file.toString(), "SPIKE_KEEPER_NAME", "keeper-1",
        "AWS_EC2_METADATA_DISABLED", "true", "AWS_ACCESS_KEY_ID", "test", "AWS_SECRET_ACCESS_KEY", "test"));
  }

  @AfterEach
  void stop() throws Exception {
    fixture.close();
  }

  /** Returns the PIN file. */
  private Path createToken() throws Exception {
    Prerequisites.require(Files.exists(SOFTHSM), "SoftHSM");
    environment.put("SOFTHSM2_CONF", Files.writeString(directory.resolve("softhsm.conf"),
        "directories.tokendir = " + Files.createDirectory(directory.resolve("tokens")) + "\n").toString());
    run("softhsm2-util", "--init-token", "--free", "--label", "spike", "--pin", PIN, "--so-pin", "135792");
    Path config = Files.writeString(directory.resolve("pkcs11.cfg"),
        "name=test\nlibrary=" + SOFTHSM + "\nslotListIndex=0\nattributes(*,CKO_SECRET_KEY,*)={\nCKA_SENSITIVE=true\n"
            + "CKA_EXTRACTABLE=false\n}\n");
    run(JAVA_BIN.resolve("keytool").toString(), "-genseckey", "-alias", "shards", "-keyalg", "AES", "-keysize", "256",
        "-keystore", "NONE", "-storetype", "PKCS11", "-addprovider", "SunPKCS11", "-providerarg", config.toString(),
        "-storepass", PIN);
    return Files.writeString(directory.resolve("pin"), PIN + "\n");
  }

  @Test
  void pkcs11RecoversFromHsmRestarts() throws Exception {
    Path pin = createToken();
    int status = start(JAVA_BIN.resolve("java").toString(), "--enable-native-access=ALL-UNNAMED", "-cp",
        System.getProperty("java.class.path"), HsmRestarts.class.getName(), SOFTHSM.toString(), pin.toString())
        .waitFor();
    assertThat(status).as(Files.readString(directory.resolve("log"))).isZero();
  }

  @Test
  void pkcs11RestoresShardOncePinIsCorrected() throws Exception {
    Path pin = createToken();
    String sealer = "pkcs11:object=shards?module-path=" + SOFTHSM + "&pin-source=" + pin;
    saveShard(sealer);

    Files.writeString(pin, WRONG_PIN);
    restartKeeper(sealer);
    assertThat(awaitStorage(ShardStorage.UNREADABLE).problem()).contains("rejected the PIN");
    Files.writeString(pin, PIN + "\r\n");
    assertShardIsLoaded();
    assertThat(Files.readString(directory.resolve("log"))).doesNotContain(PIN, WRONG_PIN);
  }

  @Test
  @Tag("nightly")
  void awsKmsBindsShardToKeeperAndChangesKeys() throws Exception {
    URI kms = URI.create("http://127.0.0.1:" + KeeperFixture.unusedAddress().getPort());
    String attributes = "?region=us-east-1&endpoint=" + kms;
    restartKeeper("aws-kms:alias/spike" + attributes);
    assertThat(awaitStorage(ShardStorage.FAILED).problem()).contains("Connection refused");

    start("moto_server", "-H", "127.0.0.1", "-p", Integer.toString(kms.getPort()));
    String first = "aws-kms:" + createKey(kms) + attributes;
    String second = "aws-kms:" + createKey(kms) + attributes;
    saveShard(first);

    restartKeeper(second, "--previous-sealer", first);
    assertShardIsLoaded();
    restartKeeper(second);
    assertShardIsLoaded();

    stopKeeper();
    Files.writeString(file, Files.readString(file, ISO_8859_1).replaceFirst("keeper-1", "keeper-2"), ISO_8859_1);
    restartKeeper(second, "--name", "keeper-2");
    assertThat(awaitStorage(ShardStorage.UNREADABLE).problem()).contains("InvalidCiphertextException");
  }

  @Test
  @Tag("nightly")
  void awsKmsOpensShardAfterAliasMoves() throws Exception {
    URI kms = URI.create("http://127.0.0.1:" + KeeperFixture.unusedAddress().getPort());
    String attributes = "?region=us-east-1&endpoint=" + kms;
    start("moto_server", "-H", "127.0.0.1", "-p", Integer.toString(kms.getPort()));
    String alias = "{\"AliasName\":\"alias/spike\",\"TargetKeyId\":\"";
    callKms(kms, "CreateAlias", alias + createKey(kms) + "\"}");
    saveShard("aws-kms:alias/spike" + attributes);

    String second = createKey(kms);
    callKms(kms, "UpdateAlias", alias + second + "\"}");
    restartKeeper("aws-kms:alias/spike" + attributes);
    assertShardIsLoaded();
    restartKeeper("aws-kms:" + second + attributes);
    assertShardIsLoaded();
  }

  private static String createKey(URI kms) {
    Matcher arn = Pattern.compile("arn:aws:kms:[^\"]+").matcher(callKms(kms, "CreateKey", "{}"));
    assertThat(arn.find()).isTrue();
    return arn.group();
  }

  private static String callKms(URI kms, String action, String json) {
    HttpRequest request = HttpRequest.newBuilder(kms).header("X-Amz-Target", "TrentService." + action)
        .header("Content-Type", "application/x-amz-json-1.1")
        .header("Authorization", "AWS4-HMAC-SHA256 Credential=test/20260101/us-east-1/kms/aws4_request")
        .POST(HttpRequest.BodyPublishers.ofString(json)).build();
    try (HttpClient http = HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).build()) {
      return Awaitility.await().atMost(KeeperFixture.TIMEOUT)
          .ignoreExceptionsInstanceOf(IOException.class)
          .until(() -> http.send(request, HttpResponse.BodyHandlers.ofString()),
              response -> response.statusCode() == 200)
          .body();
    }
  }

  private void saveShard(String sealer) throws Exception {
    restartKeeper(sealer);
    awaitStorage(ShardStorage.PENDING);
    nexus.contribute(1, KeeperFixture.filled(7), 1, 0);
    awaitStorage(ShardStorage.SAVED);
    stopKeeper();
    assertThat(Files.readString(file, ISO_8859_1)).doesNotContain("\7".repeat(8));
  }

  private void assertShardIsLoaded() throws Exception {
    awaitStorage(ShardStorage.SAVED);
    assertThat(nexus.fetchShard(1, 1).orElseThrow().copy()).isEqualTo(KeeperFixture.filled(7).copy());
  }

  private StorageReport awaitStorage(ShardStorage expected) {
    return Awaitility.await().atMost(KeeperFixture.TIMEOUT).until(() -> {
      nexus.fetchStates();
      return nexus.storage(1);
    }, report -> report.state() == expected && !report.problem().contains("not responded yet"));
  }

  private void restartKeeper(String sealer, String... flags) throws Exception {
    stopKeeper();
    List<String> command = new ArrayList<>(List.of(JAVA_BIN.resolve("java").toString(),
        "--enable-native-access=ALL-UNNAMED", "-Xmx64m", "-XX:TieredStopAtLevel=1", "--limit-modules",
        packagedModules(), "-cp",
        System.getProperty("java.class.path"), KeeperMain.class.getName(), "--listen", "127.0.0.1:" + port, "--sealer",
        sealer));
    command.addAll(List.of(flags));
    keeper = start(command.toArray(String[]::new));
  }

  /** The JDK modules of the packaged runtime, which must suffice for the sealers. */
  private static String packagedModules() throws IOException {
    return Files.readAllLines(Path.of("../deploy/package.sh")).stream().filter(line -> line.startsWith("modules="))
        .findFirst().orElseThrow().substring("modules=".length());
  }

  private void stopKeeper() throws InterruptedException {
    if (keeper != null) {
      keeper.destroyForcibly().waitFor();
    }
  }

  private void run(String... command) throws Exception {
    assertThat(start(command).waitFor()).as(command[0]).isZero();
  }

  private Process start(String... command) {
    ProcessBuilder builder = new ProcessBuilder(command).redirectErrorStream(true)
        .redirectOutput(ProcessBuilder.Redirect.appendTo(directory.resolve("log").toFile()));
    builder.environment().keySet().retainAll(List.of("PATH"));
    builder.environment().putAll(environment);
    Process process = Prerequisites.start(builder);
    fixture.manage(() -> process.destroyForcibly().waitFor());
    return process;
  }
}
