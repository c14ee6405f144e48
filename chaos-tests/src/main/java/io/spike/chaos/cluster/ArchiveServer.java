package io.spike.chaos.cluster;

import io.spike.identity.SpiffeId;
import io.spike.identity.dev.DevAuthority;
import io.spike.identity.dev.IssuedSvid;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.cert.X509Certificate;
import java.time.Duration;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** The MinIO server that holds a fault test's audit archive or backups. It listens on the bridge, inside the sandbox. */
public final class ArchiveServer {

  static final String HOST = "archive";
  private static final int PORT = 9000;
  private static final String BUCKET = "spike";
  public static final String URL = "https://" + HOST + ":" + PORT + "/" + BUCKET;
  private static final String ACCESS_KEY = "testkey1";
  private static final String SECRET_KEY = "testsecret1";
  /** Where the plaintext checker searches it. */
  private static final Path DIRECTORY = Cluster.DIRECTORY.resolve(HOST);

  private final DevAuthority authority = DevAuthority.create("archive.test", Duration.ofDays(100));
  private final Path log;
  private @Nullable Process process;

  ArchiveServer(Path log) {
    this.log = log;
  }

  public void start() throws IOException {
    Files.createDirectories(DIRECTORY.resolve("data").resolve(BUCKET));
    Path certificates = Files.createDirectories(DIRECTORY.resolve("certs"));
    IssuedSvid server = authority.issue(SpiffeId.parse("spiffe://archive.test/minio"), List.of(HOST));
    writePem(certificates.resolve("public.crt"), server.chain().getFirst());
    writePem(certificates.resolve("private.key"), "PRIVATE KEY", server.key().getEncoded());
    ProcessBuilder command = new ProcessBuilder(Shell.toArguments("minio", "server", "--quiet", "--address",
        Network.GATEWAY + ":" + PORT, "--certs-dir", certificates, DIRECTORY.resolve("data"))).redirectErrorStream(true)
        .redirectOutput(ProcessBuilder.Redirect.appendTo(log.toFile()));
    command.environment().putAll(Map.of("MINIO_ROOT_USER", ACCESS_KEY, "MINIO_ROOT_PASSWORD", SECRET_KEY,
        "MINIO_BROWSER", "off", "MINIO_UPDATE", "off", "HOME", DIRECTORY.toString(), "AWS_EC2_METADATA_DISABLED",
        "true"));
    process = command.start();
  }

  /** The variables that connect a process to it, with files in its directory. */
  Map<String, String> environmentIn(Path directory) throws IOException {
    Path keys = Files.writeString(directory.resolve("archive.keys"), ACCESS_KEY + "\n" + SECRET_KEY + "\n");
    Path ca = writePem(directory.resolve("archive.pem"), authority.x509Bundle().getFirst());
    return Map.of("SPIKE_NEXUS_BACKUP_CREDENTIALS", keys.toString(), "SPIKE_NEXUS_BACKUP_CA", ca.toString(),
        "AWS_EC2_METADATA_DISABLED", "true");
  }

  /** The names of the full backups in the bucket, oldest first. */
  public List<String> fullBackups() throws IOException {
    try (Stream<Path> objects = Files.list(DIRECTORY.resolve("data").resolve(BUCKET))) {
      return objects.map(object -> object.getFileName().toString()).filter(name -> name.endsWith(".backup")).sorted()
          .toList();
    }
  }

  /** While it is paused, connections hang instead of being refused. */
  public void setPaused(boolean paused) throws IOException, InterruptedException {
    Shell.run("kill", paused ? "-STOP" : "-CONT", Objects.requireNonNull(process).pid());
  }

  public void kill() throws InterruptedException {
    if (process != null) {
      process.destroyForcibly().waitFor();
    }
  }

  private static Path writePem(Path file, X509Certificate certificate) throws IOException {
    try {
      return writePem(file, "CERTIFICATE", certificate.getEncoded());
    } catch (GeneralSecurityException e) {
      throw new IOException("cannot encode " + file, e);
    }
  }

  private static Path writePem(Path file, String type, byte[] der) throws IOException {
    return Files.writeString(file,
        "-----BEGIN %1$s-----\n%2$s\n-----END %1$s-----\n".formatted(type,
            Base64.getMimeEncoder().encodeToString(der)));
  }
}
