package io.spike.cli.init.spec;

import static java.nio.charset.StandardCharsets.UTF_8;
import static java.util.stream.Collectors.joining;

import java.io.IOException;
import java.io.InputStream;
import java.util.Map;
import java.util.Objects;
import java.util.UUID;

/** Derives the Docker Compose file that runs a host's servers from the files beside it. */
public final class ComposeFile {

  public static final String FILE = "compose.yaml";
  /** The image's user and group. */
  public static final String USER = "10001";

  private ComposeFile() {}

  /** Compose recreates a container only if its configuration changes, so labels stand for the files that it reads once. */
  public static String format(ClusterSpec spec, Map<String, byte[]> bucketFiles) throws IOException {
    String bucketRevision = UUID.nameUUIDFromBytes(bucketFiles.getOrDefault(BackupLocation.CA, new byte[0])).toString();
    try (InputStream template = Objects.requireNonNull(ComposeFile.class.getResourceAsStream(FILE))) {
      return new String(template.readAllBytes(), UTF_8).lines()
          .filter(line -> spec.backup().isDirectory() || !line.contains("@BACKUP@"))
          .map(line -> line.replace("@BACKUP@", spec.backup().target()).replace("@BUCKET_CA@", bucketRevision)
              .replace("@SEALER@", spec.sealerRevision()) + "\n")
          .collect(joining());
    }
  }
}
