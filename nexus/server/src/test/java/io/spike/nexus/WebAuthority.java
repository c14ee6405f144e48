package io.spike.nexus;

import static org.assertj.core.api.Assertions.assertThat;

import io.spike.identity.PemFiles;
import io.spike.testkit.Prerequisites;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.cert.X509Certificate;
import java.util.Map;

/** A root and an intermediate CA, run with openssl, that issue certificates for {@code localhost}. */
final class WebAuthority {

  static final String PKCS8_EC = "genpkey -algorithm EC -pkeyopt ec_paramgen_curve:P-256 -out new.key";
  static final String SEC1 = "ecparam -genkey -name secp384r1 -out new.key";
  static final String PKCS1 = "genrsa -traditional -out new.key 2048";
  private static final String NEW_CA = "req -x509 -newkey ec -pkeyopt ec_paramgen_curve:P-256 -noenc -days 30 "
      + "-addext basicConstraints=critical,CA:TRUE ";

  final Path root;
  final Path chain;
  final Path key;
  private final Path directory;

  /** A certificate that is not installed yet. */
  record Issued(String chain, String key, X509Certificate leaf) {}

  WebAuthority(Path directory) throws Exception {
    this.directory = Files.createDirectories(directory);
    this.root = directory.resolve("root.pem");
    this.chain = directory.resolve("fullchain.pem");
    this.key = directory.resolve("privkey.pem");
    Files.writeString(directory.resolve("empty.cnf"), "");
    openssl(NEW_CA + "-subj /CN=root -keyout root.key -out root.pem");
    openssl(NEW_CA + "-subj /CN=intermediate -keyout ca.key -out ca.pem -CA root.pem -CAkey root.key");
    install(issue(PKCS8_EC));
  }

  Map<String, String> nodeVariables() {
    return Map.of("SPIKE_NEXUS_SERVER_CERT_FILE", chain.toString(), "SPIKE_NEXUS_SERVER_KEY_FILE", key.toString());
  }

  Issued issue(String keyCommand) throws Exception {
    openssl(keyCommand);
    openssl("req -x509 -key new.key -subj /CN=localhost -addext subjectAltName=DNS:localhost -days 10 -CA ca.pem "
        + "-CAkey ca.key -out new.pem");
    Path leaf = directory.resolve("new.pem");
    return new Issued(Files.readString(leaf) + Files.readString(directory.resolve("ca.pem")),
        Files.readString(directory.resolve("new.key")), PemFiles.completeCertificates(leaf).getFirst());
  }

  void install(Issued issued) throws Exception {
    Files.writeString(chain, issued.chain);
    Files.writeString(key, issued.key);
  }

  private void openssl(String arguments) throws Exception {
    Path output = directory.resolve("output");
    ProcessBuilder command = new ProcessBuilder(("openssl " + arguments).split(" ")).directory(directory.toFile())
        .redirectErrorStream(true).redirectOutput(output.toFile());
    command.environment().put("OPENSSL_CONF", "empty.cnf");
    assertThat(Prerequisites.start(command).waitFor()).as(arguments + ": " + Files.readString(output)).isZero();
  }
}
