package io.spike.cli;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.spike.cli.Shell.Result;
import io.spike.cli.line.ExitCode;
import java.io.IOException;
import java.io.RandomAccessFile;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.HexFormat;
import java.util.Random;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** The {@code spike cipher} commands, and importing a cipher key from upstream SPIKE. */
class CipherCommandsTest {

  private static final String ENCRYPT = "/v1/cipher/encrypt";
  private static final String DECRYPT = "/v1/cipher/decrypt";
  private static final String IMPORT = "/v1/keys/cipher/import";
  /** Test vectors from upstream SPIKE: a root key, two of its shards (threshold 2) and a ciphertext. */
  private static final String KEY = "0102030405060708090a0b0c0d0e0f101112131415161718191a1b1c1d1e1f20";
  private static final String SHARD_1 = "spike:1:af236f32fa2a813f8bcb40fbaf87b2f4ded823a83c257443fea67d20d4c431e9";
  private static final String SHARD_3 = "spike:3:0b664792e47375ac914dacdaf47afabf00964f753c14f191e24baba44b4a0cd9";
  private static final String BLOB = "01000102030405060708090a0b024068fcadc33d8902d0445f44f5f2bb68285aec5c";
  private static final String SENT = " {'tenant':'','key':'AQIDBAUGBwgJCgsMDQ4PEBESExQVFhcYGRobHB0eHyA='}";

  @RegisterExtension
  static final FakeNexus nexus = new FakeNexus();

  private final Shell shell = nexus.shell();

  @TempDir
  Path directory;

  @BeforeEach
  void setUp() throws IOException {
    shell.directory = directory;
    Files.write(directory.resolve("old.blob"), HexFormat.of().parseHex(BLOB));
  }

  private static void assertDone(Result result, String out) {
    assertThat(result).isEqualTo(new Result(ExitCode.OK, out, ""));
  }

  private String permissions(String name) throws IOException {
    return PosixFilePermissions.toString(Files.getPosixFilePermissions(directory.resolve(name)));
  }

  @Test
  void encryptAndDecryptTransferFileAndPipeBytesUnmodified() throws IOException {
    nexus.respond(ENCRYPT, 200, "a blob").respond(DECRYPT, 200, "a text\n");
    shell.input = "plain\n".getBytes(UTF_8);
    assertDone(shell.run("cipher encrypt"), "a blob");
    assertThat(nexus.requests).containsExactly(ENCRYPT + " plain\n");
    assertThat(nexus.contentTypes).containsExactly("application/octet-stream");
    Files.writeString(directory.resolve("in"), "from a file");
    assertDone(shell.run("cipher encrypt --file in --output out"), "");
    assertThat(nexus.requests.getLast()).isEqualTo(ENCRYPT + " from a file");
    assertThat(directory.resolve("out")).hasContent("a blob");
    assertThat(permissions("out")).isEqualTo("rw-------");
    assertDone(shell.run("cipher decrypt -f out"), "a text\n");
    assertThat(nexus.requests.getLast()).isEqualTo(DECRYPT + " a blob");
  }

  @Test
  void overwrittenOutputFileIsClosedToEveryone() throws IOException {
    nexus.respond(DECRYPT, 200, "short");
    Files.writeString(directory.resolve("out"), "a much longer text of before");
    Files.setPosixFilePermissions(directory.resolve("out"), PosixFilePermissions.fromString("rw-r--r--"));
    assertThat(shell.run("cipher decrypt -o out").err()).contains("was open to everyone");
    assertThat(directory.resolve("out")).hasContent("short");
    assertThat(permissions("out")).isEqualTo("rw-r-----");
    assertDone(shell.run("cipher decrypt -o -"), "short");
    assertDone(shell.run("cipher decrypt -o /dev/null"), "");
  }

  @Test
  void failedDecryptLeavesNoOutputFile() {
    nexus.respond(DECRYPT, 400, "decryption failed\n", "X-Spike-Message", "it does not open");
    Result result = shell.run("cipher decrypt -f old.blob -o out");
    assertThat(result.exitCode()).isEqualTo(ExitCode.USAGE);
    assertThat(result.out()).isEmpty();
    assertThat(result.err()).startsWith("Error: Invalid request: ").endsWith(" responded: it does not open.\n");
    assertThat(directory).isDirectoryContaining("glob:**/old.blob").isDirectoryNotContaining("glob:**/*out*");
    assertThat(shell.run("cipher decrypt -f old.blob -o old.blob").exitCode()).isEqualTo(ExitCode.USAGE);
    assertThat(directory.resolve("old.blob")).as("the existing file is kept").isNotEmptyFile();
    assertThat(shell.run("cipher decrypt -f old.blob -o none/out").exitCode()).isEqualTo(ExitCode.USAGE);
    assertThat(shell.run("cipher decrypt -f none").err()).isEqualTo("Error: Input file does not exist: none\n");
  }

  @Test
  void inlinePlaintextOrCiphertextFlagsSendJsonRequest() {
    nexus.respond(ENCRYPT, 200, "{'version':1,'nonce':'YWJjZGVmZ2hpamts','ciphertext':'QUJD'}");
    assertDone(shell.run("cipher encrypt --plaintext c3Bpa2U= --algorithm AES"), "\u0001abcdefghijklABC");
    assertThat(nexus.requests.getLast()).isEqualTo(ENCRYPT + " {'plaintext':'c3Bpa2U=','algorithm':'AES'}");
    assertDone(shell.run("cipher encrypt --plaintext= --algorithm= --timeout="), "\u0001abcdefghijklABC");
    assertThat(nexus.requests.getLast()).startsWith(ENCRYPT + " {'plaintext':''");
    assertThat(nexus.contentTypes.getLast()).isEqualTo("application/json");
    nexus.respond(DECRYPT, 200, "{'plaintext':'c3Bpa2U='}");
    assertDone(shell.run("cipher decrypt --nonce YWJjZGVmZ2hpamts --ciphertext QUJD"), "spike");
    assertThat(nexus.requests.getLast())
        .isEqualTo(DECRYPT + " {'version':1,'nonce':'YWJjZGVmZ2hpamts','ciphertext':'QUJD'}");
    nexus.respond(DECRYPT, 200, "{'plaintext':null}");
    assertDone(shell.run("cipher decrypt --version 49 --nonce YWJjZGVmZ2hpamts --ciphertext QUJD"), "");
    nexus.respond(DECRYPT, 500, "{'plaintext':null,'err':'api_internal_error'}");
    Result failed = shell.run("cipher decrypt --nonce YWJjZGVmZ2hpamts --ciphertext QUJD");
    assertThat(failed.exitCode()).isEqualTo(ExitCode.USAGE);
    assertThat(failed.err()).startsWith("Error: Decryption operation failed: ");
  }

  @ParameterizedTest
  @CsvSource({"cipher encrypt --plaintext %,--plaintext is not valid base64.",
      "cipher encrypt --plaintext AA== -f in,--file cannot be used with --plaintext.",
      "cipher decrypt --nonce AA== -f in,--file cannot be used with --nonce.",
      "cipher decrypt --output=,flag '--output' of 'spike cipher decrypt' has an empty value; is a shell variable unset?",
      "cipher decrypt --version 256,--version: '256' is not a number from 0 to 255.",
      "cipher decrypt --version x,--version: 'x' is not a number from 0 to 255."})
  void invalidArgumentsFailBeforeConnecting(String command, String message) {
    assertThat(shell.run(command)).isEqualTo(new Result(ExitCode.USAGE, "", "Error: " + message + "\n"));
    assertThat(shell.connections).hasValue(0);
  }

  @Test
  void encryptRejectsOversizedInputAndForbiddenPlaintextArgument() throws IOException {
    shell.environment.put("SPIKE_NO_ARGV_SECRETS", "true");
    assertThat(shell.run("cipher encrypt --plaintext AA==").exitCode()).isEqualTo(ExitCode.USAGE);
    nexus.respond(ENCRYPT, 200, "a blob");
    byte[] large = new byte[1 << 20];
    new Random(1).nextBytes(large);
    shell.input = large;
    shell.terminal = true;
    assertSent(shell.run("cipher encrypt"), "0.0 of 1.0 MiB");
    try (RandomAccessFile sparse = new RandomAccessFile(directory.resolve("huge").toFile(), "rw")) {
      sparse.setLength((1L << 30) + 30);
    }
    assertThat(shell.run("cipher encrypt -f huge").err()).isEqualTo(
        "Error: the input is larger than the limit of 1073741824 bytes per request; split it.\n");
    assertThat(shell.run("cipher decrypt -f ../" + directory.getFileName() + "/none").exitCode())
        .isEqualTo(ExitCode.USAGE);
  }

  @Test
  @Tag("slow")
  void largeInputIsStreamedWithProgress() throws IOException {
    nexus.respond(ENCRYPT, 200, "a blob");
    byte[] large = "x".repeat(9 << 20).getBytes(UTF_8);
    shell.terminal = true;
    Files.write(directory.resolve("in"), large);
    assertSent(shell.run("cipher encrypt -f in"), "0.0 of 9.0 MiB");
    assertThat(nexus.requests.getLast()).hasSize(ENCRYPT.length() + 1 + large.length);
    shell.input = large;
    assertSent(shell.run("cipher encrypt"), "sending (");
    assertThat(nexus.requests.getLast()).hasSize(ENCRYPT.length() + 1 + large.length);
  }

  @Test
  void emptyResponseWritesEmptyFile() {
    nexus.respond(DECRYPT, 200, "");
    assertDone(shell.run("cipher decrypt -f old.blob -o out"), "");
    assertThat(directory.resolve("out")).isEmptyFile();
  }

  @Test
  void keyImportAcceptsHexKeyOrRecoveryShards() throws IOException {
    nexus.respond(IMPORT, 200, "{'imported':true}");
    shell.input = (KEY + "\n").getBytes(UTF_8);
    assertDone(shell.run("operator import-cipher-key"), "The key is imported.\n");
    assertThat(nexus.requests).containsExactly(IMPORT + SENT);
    for (String between : new String[]{"", "\n"}) {
      Files.writeString(directory.resolve("shards"), SHARD_3 + between + SHARD_1);
      assertDone(shell.run("operator import-cipher-key -f shards --check old.blob"), "The key is imported.\n");
      assertThat(nexus.requests.getLast()).isEqualTo(IMPORT + SENT);
    }
    nexus.respond(IMPORT, 200, "{'imported':false}");
    assertDone(shell.run("operator import-cipher-key --tenant pepsi"), "The key was already imported.\n");
    assertThat(nexus.requests.getLast()).startsWith(IMPORT + " {'tenant':'pepsi',");
  }

  @Test
  void keyImportRejectsKeyNotVerifiedAgainstSampleCiphertext() {
    String foreign = "spike:2:df8b9fd394b8a613ec457090e18162f73ed434a50125f801a088871ab1c8330d";
    for (String text : new String[]{SHARD_1, SHARD_1 + foreign, KEY.replace('1', '2')}) {
      shell.input = text.getBytes(UTF_8);
      assertThat(shell.run("operator import-cipher-key --check old.blob")).isEqualTo(new Result(
          ExitCode.VERIFICATION_FAILED, "", "Error: the key does not decrypt 'old.blob'; nothing was imported.\n"));
    }
    shell.input = (SHARD_1 + SHARD_3).getBytes(UTF_8);
    assertThat(shell.run("operator import-cipher-key").err())
        .startsWith("Error: a key combined from shards must be verified");
    assertThat(shell.connections).hasValue(0);
  }

  @ParameterizedTest
  @ValueSource(strings = {"", "0102", "spike:1:00", "spike:0:" + KEY, SHARD_1 + SHARD_1, "zz" + KEY, KEY + "00"})
  void keyImportRejectsMalformedInputWithoutPrintingIt(String text) {
    shell.input = text.getBytes(UTF_8);
    Result result = shell.run("operator import-cipher-key");
    assertThat(result.exitCode()).isEqualTo(ExitCode.USAGE);
    assertThat(result.err()).containsPattern("^Error: (invalid key|the shards cannot be combined): ")
        .doesNotContain("0102", "af23");
    assertThat(shell.connections).hasValue(0);
  }

  private static void assertSent(Result result, String progress) {
    assertThat(result.out()).isEqualTo("a blob");
    assertThat(result.err()).startsWith("\rspike: sending").contains(progress).endsWith(" \r");
  }
}
