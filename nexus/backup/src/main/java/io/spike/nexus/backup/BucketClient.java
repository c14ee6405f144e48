package io.spike.nexus.backup;

import io.spike.api.platform.Utf8Text;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;
import software.amazon.awssdk.auth.credentials.AwsBasicCredentials;
import software.amazon.awssdk.auth.credentials.AwsCredentials;
import software.amazon.awssdk.auth.credentials.AwsSessionCredentials;
import software.amazon.awssdk.auth.credentials.DefaultCredentialsProvider;
import software.amazon.awssdk.core.SdkSystemSetting;
import software.amazon.awssdk.core.checksums.RequestChecksumCalculation;
import software.amazon.awssdk.core.checksums.ResponseChecksumValidation;
import software.amazon.awssdk.core.exception.SdkClientException;
import software.amazon.awssdk.core.exception.SdkException;
import software.amazon.awssdk.http.SdkHttpClient;
import software.amazon.awssdk.regions.Region;
import software.amazon.awssdk.services.s3.S3Client;
import software.amazon.awssdk.services.s3.S3ClientBuilder;
import software.amazon.awssdk.services.s3.model.S3Exception;

/**
 * The AWS SDK's client for the S3 bucket that stores backups, with its failures as {@link IOException}s. It is built on
 * first use, which keeps it out of a node's start.
 */
final class BucketClient {

  private static final Duration CONNECT_TIMEOUT = Duration.ofSeconds(10);
  /** Ends an upload that the store no longer reads: sockets have no write timeout. */
  private static final Duration ATTEMPT_TIMEOUT = Duration.ofHours(1);
  private static final int MAX_MESSAGE_LENGTH = 300;

  private final BucketAddress address;
  private final @Nullable Path credentials;
  private final @Nullable Path caFile;
  private final Duration readTimeout;
  private @Nullable S3Client client;

  /** One or more requests. */
  interface Call<T> {
    T execute(S3Client s3) throws IOException;
  }

  /**
   * Connects to nothing yet.
   *
   * @param credentials null for the SDK's default provider chain
   * @param caFile null for this machine's certificate authorities
   */
  BucketClient(BucketAddress address, @Nullable Path credentials, @Nullable Path caFile, Duration readTimeout) {
    this.address = address;
    this.credentials = credentials;
    this.caFile = caFile;
    this.readTimeout = readTimeout;
  }

  /** @param action what the call does, for the message of its failure */
  <T> T call(String action, Call<T> call) throws IOException, InterruptedException {
    try {
      return call.execute(client());
    } catch (SdkException e) {
      if (Thread.interrupted()) {
        throw new InterruptedException();
      }
      throw failure(action, e);
    }
  }

  IOException failure(String action, Exception cause) {
    String reason = cause instanceof S3Exception refusal ? describe(refusal) : String.valueOf(cause.getMessage());
    reason = reason.replaceAll("[\\p{Cc}\\p{Cf}]+", " ");
    String advice = reason.contains("PKIX") ? "; set SPIKE_NEXUS_BACKUP_CA" : "";
    if (reason.contains("from any of the providers")) {
      reason = "no credentials found; set SPIKE_NEXUS_BACKUP_CREDENTIALS, or give the node an AWS role";
    }
    return new IOException("cannot " + action + " in bucket " + address.bucket() + " at "
        + Objects.requireNonNullElse(address.endpoint(), "AWS") + ": "
        + reason.substring(0, Math.min(reason.length(), MAX_MESSAGE_LENGTH)) + advice, cause);
  }

  private String describe(S3Exception refusal) {
    var details = refusal.awsErrorDetails();
    String region = details.sdkHttpResponse().firstMatchingHeader("x-amz-bucket-region").orElse(address.region());
    return "status " + refusal.statusCode() + (details.errorCode() == null ? "" : " " + details.errorCode())
        + (region.equals(address.region()) ? "" : " (set SPIKE_NEXUS_BACKUP_REGION to " + region + ")")
        + (details.errorMessage() == null ? "" : ": " + details.errorMessage());
  }

  private synchronized S3Client client() throws IOException {
    if (client != null) {
      return client;
    }
    System.setProperty(SdkSystemSetting.SYNC_HTTP_SERVICE_IMPL.property(), BucketHttp.class.getName());
    // The JDK would keep only five idle connections, so parallel downloads would keep repeating their handshakes.
    System.getProperties().putIfAbsent("http.maxConnections", Integer.toString(Increments.MAX_PARALLEL_REQUESTS));
    URI endpoint = address.endpoint();
    Path credentialsFile = credentials;
    SdkHttpClient http = BucketHttp.client(
        endpoint != null && endpoint.getScheme().equals("http") ? null : BucketHttp.trusting(caFile),
        Collections.min(List.of(CONNECT_TIMEOUT, readTimeout)), readTimeout);
    S3ClientBuilder builder = S3Client.builder().region(Region.of(address.region()))
        .forcePathStyle(!address.virtualHost())
        .credentialsProvider(credentialsFile == null
            ? DefaultCredentialsProvider.builder().build()
            : () -> readCredentials(credentialsFile))
        .httpClient(http)
        .overrideConfiguration(all -> all.apiCallAttemptTimeout(ATTEMPT_TIMEOUT))
        // Many S3-compatible stores reject the SDK's trailing CRC checksums. All accept Content-MD5, which satisfies Object Lock.
        .requestChecksumCalculation(RequestChecksumCalculation.WHEN_REQUIRED)
        .responseChecksumValidation(ResponseChecksumValidation.WHEN_REQUIRED)
        // The JDK drops the body of a response to 'Expect: 100-continue', and with it the error code.
        .serviceConfiguration(s3 -> s3.chunkedEncodingEnabled(false).expectContinueEnabled(false));
    client = (endpoint == null ? builder : builder.endpointOverride(endpoint)).build();
    return client;
  }

  /** Read for each request, so that temporary credentials can be replaced. */
  private static AwsCredentials readCredentials(Path file) {
    List<String> lines;
    try {
      lines = Utf8Text.read(file).lines().map(String::strip).filter(line -> !line.isEmpty()).toList();
    } catch (Utf8Text.NotUtf8Exception e) {
      throw SdkClientException.create("the credentials file " + file + ", " + e.getMessage(), e);
    } catch (IOException e) {
      throw SdkClientException.create("the credentials file " + file + " is missing or unreadable", e);
    }
    if (lines.size() < 2) {
      throw SdkClientException
          .create("file " + file + " must contain an access key and a secret key, each on its own line");
    }
    // Earlier versions ignored further lines, so they may be comments.
    return lines.size() > 2 && lines.get(2).matches("[A-Za-z0-9+/=._-]+")
        ? AwsSessionCredentials.create(lines.get(0), lines.get(1), lines.get(2))
        : AwsBasicCredentials.create(lines.get(0), lines.get(1));
  }
}
