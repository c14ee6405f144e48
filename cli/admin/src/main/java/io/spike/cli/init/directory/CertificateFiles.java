package io.spike.cli.init.directory;

import io.spike.cli.context.ContextDirectory;
import io.spike.cli.init.spec.Authority;
import io.spike.cli.io.PrivateFiles;
import io.spike.cli.line.CommandException;
import io.spike.identity.PemFiles;
import io.spike.identity.SpiffeId;
import io.spike.identity.dev.FileAuthority;
import io.spike.identity.dev.Pem;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.KeyPair;
import java.security.PublicKey;
import java.security.cert.X509Certificate;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;

/** The certificate and key of one server or client. */
public record CertificateFiles(Path directory) {

  public Optional<X509Certificate> read() throws IOException {
    Path file = directory.resolve(ContextDirectory.CERTIFICATE);
    return Files.exists(file) ? Optional.of(PemFiles.completeCertificates(file).getFirst()) : Optional.empty();
  }

  boolean isValidUnder(Authority signer) throws IOException {
    return findKeys(signer).isPresent() && timeLeft(read().orElseThrow()).isPositive();
  }

  /** Keeps the key, unless the CA has changed: the reason for that may be a stolen key. */
  X509Certificate issue(CaKeys caKeys, Authority signer, SpiffeId id, List<String> hosts, Duration ttl)
      throws IOException, CommandException {
    KeyPair keys = findKeys(signer).orElseGet(FileAuthority::newKeys);
    X509Certificate certificate = caKeys.certify(signer, id, hosts, keys.getPublic(), ttl);
    PrivateFiles.write(directory.resolve(ContextDirectory.KEY), Pem.of(keys.getPrivate()));
    PrivateFiles.write(directory.resolve(ContextDirectory.CERTIFICATE), Pem.of(List.of(certificate)));
    return certificate;
  }

  private Optional<KeyPair> findKeys(Authority signer) throws IOException {
    Path file = directory.resolve(ContextDirectory.KEY);
    PublicKey key = read().filter(signer::hasIssued).map(X509Certificate::getPublicKey).orElse(null);
    return key == null || !Files.exists(file)
        ? Optional.empty()
        : Optional.of(new KeyPair(key, PemFiles.privateKey(file, key)));
  }

  static Duration timeLeft(X509Certificate certificate) {
    return Duration.between(Instant.now(), certificate.getNotAfter().toInstant());
  }

  static Duration lifetime(X509Certificate certificate) {
    return Duration.between(certificate.getNotBefore().toInstant(), certificate.getNotAfter().toInstant())
        .minus(FileAuthority.BACKDATING);
  }
}
