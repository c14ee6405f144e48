package io.spike.nexus.backup;

import io.spike.api.platform.ExternalConnections;
import io.spike.identity.ExternalTls;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import javax.net.ssl.SSLSocketFactory;
import org.jspecify.annotations.Nullable;
import software.amazon.awssdk.core.exception.SdkClientException;
import software.amazon.awssdk.http.SdkHttpClient;
import software.amazon.awssdk.http.SdkHttpService;
import software.amazon.awssdk.http.urlconnection.UrlConnectionHttpClient;
import software.amazon.awssdk.utils.AttributeMap;

/**
 * Creates the AWS SDK's HTTP clients, with this machine's proxy, and its certificate authorities or configured ones.
 * Public because the SDK instantiates it for the STS client of its credential providers, which would otherwise use the
 * JVM's trust store: that is empty in the packaged runtime.
 */
public final class BucketHttp implements SdkHttpService {

  private static final Duration STS_TIMEOUT = Duration.ofSeconds(10);

  @Override
  public SdkHttpClient.Builder<?> createHttpClientBuilder() {
    return new StsBuilder();
  }

  private static final class StsBuilder implements SdkHttpClient.Builder<StsBuilder> {
    @Override
    public SdkHttpClient buildWithDefaults(AttributeMap defaults) {
      try {
        return client(trusting(null), STS_TIMEOUT, STS_TIMEOUT);
      } catch (IOException e) {
        throw SdkClientException.create(e.getMessage(), e);
      }
    }
  }

  /** @param caFile null for this machine's certificate authorities */
  static SSLSocketFactory trusting(@Nullable Path caFile) throws IOException {
    return ExternalTls.context(caFile, null, System.getenv()).getSocketFactory();
  }

  /** @param tls null for a client of plain HTTP */
  static SdkHttpClient client(@Nullable SSLSocketFactory tls, Duration connectTimeout, Duration readTimeout) {
    ExternalConnections connections = new ExternalConnections(System.getenv(), tls, connectTimeout, readTimeout);
    return UrlConnectionHttpClient.create(target -> {
      try {
        return connections.open(target);
      } catch (IOException e) {
        throw SdkClientException.create(e.getMessage(), e);
      }
    });
  }
}
