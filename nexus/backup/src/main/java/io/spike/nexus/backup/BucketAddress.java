package io.spike.nexus.backup;

import java.net.URI;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * The location of backups in an S3-compatible store.
 *
 * @param endpoint the store's URL, without the bucket; null for the regional AWS endpoint
 * @param virtualHost whether requests name the bucket in the host rather than the path
 * @param folder empty, or ending with a slash
 */
public record BucketAddress(@Nullable URI endpoint, boolean virtualHost, String bucket, String folder, String region) {

  /** The values of the addressing setting. */
  public static final List<String> ADDRESSING = List.of("auto", "path", "virtual-host");

  private static final String BUCKET = "[a-z0-9][a-z0-9.-]+";
  /** Plain HTTP is allowed only where it cannot be intercepted. */
  private static final Pattern URL = Pattern
      .compile("(?:https://[^/@?#]+|http://127\\.0\\.0\\.1:[0-9]+|s3://" + BUCKET + ")(/[A-Za-z0-9._/-]*)?");
  /** The bucket if there is one, the endpoint, and its region if it has one. */
  private static final Pattern AWS = Pattern.compile("(?:(" + BUCKET + ")\\.)?(s3(?:-fips)?(?:\\.dualstack)?"
      + "(?:[.-]([a-z]{2}(?:-[a-z]+)+-[0-9]+))?\\.amazonaws\\.com(?:\\.cn)?)");

  /**
   * Parses a target.
   *
   * @param addressing one of {@link #ADDRESSING}; a bucket in the host name is detected automatically only for AWS
   * @param region used unless the host name is AWS's and contains one
   * @throws IllegalArgumentException if the target names no bucket
   */
  public static BucketAddress parse(String target, String addressing, String region) {
    if (!URL.matcher(target).matches()) {
      throw new IllegalArgumentException("not a bucket URL");
    }
    URI uri = URI.create(target);
    String path = uri.getPath().replaceFirst("^/", "");
    if (uri.getScheme().equals("s3")) {
      return new BucketAddress(null, !addressing.equals("path"), uri.getAuthority(), folder(path), region);
    }
    if (uri.getHost() == null) {
      throw new IllegalArgumentException("missing host");
    }
    Matcher aws = AWS.matcher(uri.getHost());
    boolean isAws = aws.matches();
    boolean namesBucket = isAws && aws.group(1) != null;
    boolean virtualHost = addressing.equals("auto") ? namesBucket : addressing.equals("virtual-host");
    String[] bucketAndRest = !virtualHost
        ? path.split("/", 2)
        : namesBucket ? new String[]{aws.group(1), aws.group(2)} : uri.getHost().split("\\.", 2);
    boolean hostLacksBucket = isAws ? !namesBucket : uri.getHost().matches("[^.]+|[0-9.]+");
    if (!bucketAndRest[0].matches(BUCKET) || (virtualHost && hostLacksBucket)) {
      throw new IllegalArgumentException("missing bucket");
    }
    String rest = bucketAndRest.length < 2 ? "" : bucketAndRest[1];
    URI endpoint = URI.create(uri.getScheme() + "://" + (virtualHost ? rest : uri.getHost())
        + (uri.getPort() < 0 ? "" : ":" + uri.getPort()));
    return new BucketAddress(endpoint, virtualHost, bucketAndRest[0], folder(virtualHost ? path : rest),
        isAws && aws.group(3) != null ? aws.group(3) : region);
  }

  private static String folder(String path) {
    return path.isEmpty() ? "" : path.replaceAll("/+$", "") + "/";
  }
}
