package io.spike.cli.init.directory;

import io.spike.cli.init.spec.Authority;
import io.spike.cli.init.spec.ClusterSpec;
import io.spike.cli.io.PrivateFiles;
import io.spike.cli.line.CommandException;
import io.spike.identity.Identity;
import io.spike.identity.SpiffeId;
import io.spike.identity.dev.FileAuthority;
import io.spike.identity.dev.Pem;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.KeyPair;
import java.security.KeyStore;
import java.security.PublicKey;
import java.security.cert.X509Certificate;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import javax.security.auth.x500.X500Principal;

/** The directory with the CAs' private keys. Each file also has its CA's certificate, and is never replaced. */
public record CaKeys(Path directory) {

  private static final Duration LIFETIME = Duration.ofDays(3650);

  public Path file(int number) {
    return directory.resolve("ca-" + number + ".pem");
  }

  public Authority createNext(ClusterSpec spec) throws IOException {
    int number = 1
        + Stream.concat(all().stream(), spec.authorities().stream()).mapToInt(Authority::number).max().orElse(0);
    KeyStore.PrivateKeyEntry ca = FileAuthority.generate(new X500Principal("CN=SPIKE CA " + number), spec.trustDomain(),
        LIFETIME);
    PrivateFiles.write(file(number),
        Pem.of(List.of((X509Certificate) ca.getCertificate())) + Pem.of(ca.getPrivateKey()));
    return read(number);
  }

  /**
   * Copies the key for a restored cluster, and returns its CA. That is the newest one, because the recovery kit may be from
   * before the others were retired.
   */
  public Authority copyNewest(CaKeys source, List<Authority> ofKit) throws IOException, CommandException {
    Authority newest = Stream.concat(ofKit.stream(), source.all().stream())
        .max(Comparator.comparingInt(Authority::number)).orElseThrow();
    source.requireKeyOf(Collections.max(ofKit, Comparator.comparingInt(Authority::number)));
    PrivateFiles.write(file(newest.number()), Files.readAllBytes(source.file(newest.number())));
    return newest;
  }

  private Authority read(int number) throws IOException {
    return new Authority(number, FileAuthority.read(file(number), file(number)).bundle().getFirst());
  }

  /** Oldest first. */
  public List<Authority> all() throws IOException {
    List<Authority> found = new ArrayList<>();
    for (Path file : PrivateFiles.list(directory)) {
      String name = String.valueOf(file.getFileName());
      if (name.matches("ca-[1-9][0-9]{0,5}\\.pem"))
        found.add(read(Integer.parseInt(name.replaceAll("[^0-9]", ""))));
    }
    found.sort(Comparator.comparingInt(Authority::number));
    return found;
  }

  public void requireKeyOf(Authority authority) throws IOException, CommandException {
    Path file = file(authority.number());
    if (!Files.exists(file))
      throw CommandException.usage("this needs the CA's key; bring '" + file + "' back from offline storage.");
    if (!read(authority.number()).equals(authority))
      throw CommandException.usage("'" + file + "' is the key of another CA; bring back this cluster's.");
  }

  /** A certificate ends with its CA at the latest, and {@code spike status} reports that in time. */
  X509Certificate certify(Authority authority, SpiffeId id, List<String> hosts, PublicKey key, Duration ttl)
      throws IOException, CommandException {
    requireKeyOf(authority);
    Duration left = Duration.between(Instant.now(), authority.certificate().getNotAfter().toInstant()).minusMinutes(1);
    if (!left.isPositive())
      throw CommandException.usage("the CA has expired; run 'spike init replace-ca now'.");
    Path file = file(authority.number());
    return FileAuthority.read(file, file).certify(id, hosts, key, ttl.compareTo(left) < 0 ? ttl : left);
  }

  /** An identity for one command, whose key exists only in memory. */
  public Identity issueInMemory(Authority authority, SpiffeId id, List<X509Certificate> bundle)
      throws IOException, CommandException {
    KeyPair keys = FileAuthority.newKeys();
    return new Identity(1, id, List.of(certify(authority, id, List.of(), keys.getPublic(), Duration.ofDays(1))),
        keys.getPrivate(), Map.of(id.trustDomain(), bundle));
  }
}
