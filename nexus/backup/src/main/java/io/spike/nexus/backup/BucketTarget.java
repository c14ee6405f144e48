package io.spike.nexus.backup;

import java.io.FilterInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.channels.FileChannel;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import software.amazon.awssdk.core.exception.SdkException;
import software.amazon.awssdk.core.sync.RequestBody;
import software.amazon.awssdk.services.s3.S3Client;
import software.amazon.awssdk.services.s3.model.CompletedPart;
import software.amazon.awssdk.services.s3.model.DeleteMarkerEntry;
import software.amazon.awssdk.services.s3.model.HeadObjectResponse;
import software.amazon.awssdk.services.s3.model.ListObjectVersionsResponse;
import software.amazon.awssdk.services.s3.model.ObjectVersion;
import software.amazon.awssdk.services.s3.model.S3Exception;
import software.amazon.awssdk.utils.Md5Utils;

/**
 * Stores backups in a bucket of an S3-compatible store. A large file is uploaded in parts, each with its own retries.
 */
final class BucketTarget implements BackupTarget {

  private static final Logger LOG = LoggerFactory.getLogger(BucketTarget.class);
  /** Stores send white space while they join many parts. */
  private static final Duration READ_TIMEOUT = Duration.ofMinutes(5);
  private static final long PART_BYTES = 64L << 20;
  private static final int MAX_PARTS = 10_000;
  private static final int NOT_FOUND = 404;

  private final BucketClient client;
  private final String bucket;
  private final String folder;
  private final long partBytes;
  /** Whether a deletion has left a delete marker. */
  private volatile boolean versioned;

  BucketTarget(BackupSettings settings) {
    this(settings, PART_BYTES, READ_TIMEOUT);
  }

  /** @param partBytes larger files go in parts of this size; stores take none below 5 MiB but the last */
  BucketTarget(BackupSettings settings, long partBytes, Duration readTimeout) {
    BucketAddress address = settings.bucket();
    this.client = new BucketClient(address, file(settings.credentials()), file(settings.ca()), readTimeout);
    this.bucket = address.bucket();
    this.folder = address.folder();
    this.partBytes = partBytes;
  }

  private static @Nullable Path file(String setting) {
    return setting.isEmpty() ? null : Path.of(setting);
  }

  @Override
  public Map<String, String> listTags(String prefix, String after) throws IOException, InterruptedException {
    return client.call("list objects", s3 -> {
      Map<String, String> tags = new TreeMap<>();
      s3.listObjectsV2Paginator(request -> request.bucket(bucket).prefix(folder + prefix)
          .delimiter(prefix.isEmpty() ? "/" : null).startAfter(after.isEmpty() ? null : folder + after)).contents()
          .forEach(object -> tags.put(object.key().substring(folder.length()), object.size() + " " + object.eTag()));
      return tags;
    });
  }

  @Override
  public List<String> listDeleted(String prefix, String after) throws IOException, InterruptedException {
    return client.call("list versions", s3 -> s3
        .listObjectVersionsPaginator(
            request -> request.bucket(bucket).prefix(folder + prefix)
                .keyMarker(after.isEmpty() ? null : folder + after))
        .deleteMarkers().stream().filter(marker -> Boolean.TRUE.equals(marker.isLatest()))
        .map(marker -> marker.key().substring(folder.length())).toList());
  }

  /** Like {@link #listTags}, with the ID of each name's oldest version, and with the names behind delete markers. */
  Map<String, String> listOldestVersions(String prefix, String after) throws IOException, InterruptedException {
    return client.call("list versions", s3 -> {
      Map<String, String> oldest = new TreeMap<>();
      // The versions of a key are listed newest first.
      listVersions(s3, prefix, after)
          .forEachOrdered(version -> oldest.put(version.key().substring(folder.length()), version.versionId()));
      return oldest;
    });
  }

  private Stream<ObjectVersion> listVersions(S3Client s3, String prefix, String after) {
    return s3.listObjectVersionsPaginator(request -> request.bucket(bucket).prefix(folder + prefix)
        .delimiter(prefix.isEmpty() ? "/" : null).keyMarker(after.isEmpty() ? null : folder + after)).versions()
        .stream();
  }

  @Override
  public boolean hasHiddenVersions() throws IOException, InterruptedException {
    return client.call("list versions", s3 -> Stream.of("", IncrementName.FOLDER)
        .anyMatch(
            prefix -> listVersions(s3, prefix, "").anyMatch(version -> Boolean.FALSE.equals(version.isLatest()))));
  }

  @Override
  public Optional<BackupTarget> originalVersions() {
    return Optional.of(new OriginalVersions(this));
  }

  @Override
  public void put(String name, Path file) throws IOException, InterruptedException {
    try (FileChannel channel = FileChannel.open(file)) {
      client.call("upload " + name, s3 -> {
        FileRange whole = new FileRange(channel, 0, channel.size());
        if (whole.length() > partBytes) {
          return putInParts(s3, folder + name, whole);
        }
        String md5 = whole.md5();
        return s3.putObject(request -> request.bucket(bucket).key(folder + name).contentMD5(md5), body(whole));
      });
    }
  }

  @Override
  public void putBytes(String name, byte[] content, Duration timeout) throws IOException, InterruptedException {
    client.call("upload " + name, s3 -> s3.putObject(
        request -> request.bucket(bucket).key(folder + name).contentMD5(Md5Utils.md5AsBase64(content))
            .overrideConfiguration(call -> call.apiCallTimeout(timeout)),
        RequestBody.fromBytes(content)));
  }

  @Override
  public byte[] getBytes(String name, int maxBytes, Duration timeout) throws IOException, InterruptedException {
    return getBytes(name, null, maxBytes, timeout);
  }

  /** @param version null for the current one */
  byte[] getBytes(String name, @Nullable String version, int maxBytes, Duration timeout)
      throws IOException, InterruptedException {
    return client.call("download " + name, s3 -> s3.getObject(
        request -> request.bucket(bucket).key(folder + name).versionId(version)
            .overrideConfiguration(call -> call.apiCallTimeout(timeout)),
        (_, body) -> body.readNBytes(maxBytes)));
  }

  /** An upload that fails is aborted, since its parts take up space unseen. */
  private Object putInParts(S3Client s3, String key, FileRange whole) throws IOException {
    String upload = s3.createMultipartUpload(request -> request.bucket(bucket).key(key)).uploadId();
    try {
      List<CompletedPart> parts = new ArrayList<>();
      long length = Math.max(partBytes, Math.ceilDiv(whole.length(), MAX_PARTS));
      for (long begin = 0; begin < whole.length(); begin += length) {
        FileRange part = new FileRange(whole.file(), begin, Math.min(length, whole.length() - begin));
        int number = parts.size() + 1;
        String md5 = part.md5();
        String tag = s3.uploadPart(
            request -> request.bucket(bucket).key(key).uploadId(upload).partNumber(number).contentMD5(md5), body(part))
            .eTag();
        parts.add(CompletedPart.builder().partNumber(number).eTag(tag).build());
      }
      return completeUpload(s3, key, upload, parts, whole.length());
    } catch (IOException | RuntimeException e) {
      // The SDK sends nothing from an interrupted thread.
      boolean interrupted = Thread.interrupted();
      try {
        s3.abortMultipartUpload(request -> request.bucket(bucket).key(key).uploadId(upload));
      } catch (SdkException abortFailure) {
        e.addSuppressed(abortFailure);
      } finally {
        if (interrupted) {
          Thread.currentThread().interrupt();
        }
      }
      throw e;
    }
  }

  /** If the response is lost, the SDK's retry finds no such upload, because the store has already joined the parts. */
  private Object completeUpload(S3Client s3, String key, String upload, List<CompletedPart> parts, long length) {
    try {
      return s3.completeMultipartUpload(
          request -> request.bucket(bucket).key(key).uploadId(upload).multipartUpload(all -> all.parts(parts)));
    } catch (S3Exception e) {
      if (e.statusCode() == NOT_FOUND) {
        HeadObjectResponse object = s3.headObject(request -> request.bucket(bucket).key(key));
        if (object.contentLength() == length) {
          return object;
        }
      }
      throw e;
    }
  }

  private static RequestBody body(FileRange part) {
    return RequestBody.fromContentProvider(part::open, part.length(), "application/octet-stream");
  }

  @Override
  public InputStream get(String name) throws IOException, InterruptedException {
    return get(name, null);
  }

  /** @param version null for the current one */
  InputStream get(String name, @Nullable String version) throws IOException, InterruptedException {
    String action = "download " + name;
    InputStream body = client.call(action,
        s3 -> s3.getObject(request -> request.bucket(bucket).key(folder + name).versionId(version)));
    return new FilterInputStream(body) {
      @Override
      public int read() throws IOException {
        byte[] one = new byte[1];
        return read(one, 0, 1) < 0 ? -1 : one[0] & 0xff;
      }

      @Override
      public int read(byte[] to, int offset, int length) throws IOException {
        try {
          return body.read(to, offset, length);
        } catch (IOException | SdkException e) {
          throw client.failure(action, e);
        }
      }
    };
  }

  @Override
  public void delete(String name) throws IOException, InterruptedException {
    if (client.call("delete " + name, s3 -> deleteLeavesMarker(s3, folder + name))) {
      versioned = true;
    }
  }

  private boolean deleteLeavesMarker(S3Client s3, String key) {
    try {
      return Boolean.TRUE.equals(s3.deleteObject(request -> request.bucket(bucket).key(key)).deleteMarker());
    } catch (S3Exception e) {
      if (e.statusCode() != NOT_FOUND) {
        throw e;
      }
      return false;
    }
  }

  /** In a versioned bucket a deleted backup, with the destroyed values in it, is only hidden behind a delete marker. */
  @Override
  public boolean purge(String prefix, Predicate<String> isSelected, Predicate<String> isOverdue)
      throws InterruptedException {
    if (!versioned) {
      return true;
    }
    List<String> failures = new ArrayList<>();
    try {
      for (Map.Entry<String, List<String>> object : client
          .call("list versions", s3 -> listVersionsOfDeleted(s3, prefix))
          .entrySet()) {
        String name = object.getKey().substring(folder.length());
        if (!isSelected.test(name)) {
          continue;
        }
        try {
          for (String version : object.getValue()) {
            client.call("delete a version of " + object.getKey(),
                s3 -> s3.deleteObject(request -> request.bucket(bucket).key(object.getKey()).versionId(version)));
          }
        } catch (IOException e) {
          if (isOverdue.test(name)) {
            failures.add(e.getMessage());
          }
        }
      }
    } catch (IOException e) {
      failures.add(e.getMessage());
    }
    if (!failures.isEmpty()) {
      LOG.warn(
          "cannot remove old object versions of deleted backups; will retry this history's after the next backup ({} "
              + "failures, the first: {})",
          failures.size(), failures.getFirst());
    }
    return failures.isEmpty();
  }

  /** The version ids of each deleted object. The marker that hides it comes last: without that a locked version would reappear. */
  private Map<String, List<String>> listVersionsOfDeleted(S3Client s3, String prefix) {
    Map<String, List<String>> versions = new TreeMap<>();
    List<DeleteMarkerEntry> markers = new ArrayList<>();
    for (ListObjectVersionsResponse page : s3
        .listObjectVersionsPaginator(request -> request.bucket(bucket).prefix(folder + prefix))) {
      page.versions()
          .forEach(each -> versions.computeIfAbsent(each.key(), _ -> new ArrayList<>()).add(each.versionId()));
      markers.addAll(page.deleteMarkers());
    }
    Map<String, List<String>> deleted = new TreeMap<>();
    for (DeleteMarkerEntry marker : markers) {
      List<String> ids = versions.computeIfAbsent(marker.key(), _ -> new ArrayList<>());
      if (Boolean.TRUE.equals(marker.isLatest())) {
        ids.addLast(marker.versionId());
        deleted.put(marker.key(), ids);
      } else {
        ids.addFirst(marker.versionId());
      }
    }
    return deleted;
  }
}
