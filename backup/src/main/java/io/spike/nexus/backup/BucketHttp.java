package io.spike.nexus.backup;

import io.spike.identity.ExternalTls;
import java.io.IOException;
import java.nio.file.Path;
import javax.net.ssl.TrustManager;
import org.jspecify.annotations.Nullable;
import software.amazon.awssdk.core.exception.SdkClientException;
import software.amazon.awssdk.http.SdkHttpService;
import software.amazon.awssdk.http.urlconnection.UrlConnectionHttpClient;

/**
 * Creates the AWS SDK's HTTP clients, with this machine's certificate authorities or configured ones. Public because
 * the SDK instantiates it for the STS client of its credential providers, which would otherwise use the JVM's trust
 * store: that is empty in the packaged runtime.
 */
public final class BucketHttp implements SdkHttpService {

  @Override
  public UrlConnectionHttpClient.Builder createHttpClientBuilder() {
    try {
      return builderTrusting(null);
    } catch (IOException e) {
      throw SdkClientException.create(e.getMessage(), e);
    }
  }

  /** @param caFile null for this machine's certificate authorities */
  static UrlConnectionHttpClient.Builder builderTrusting(@Nullable Path caFile) throws IOException {
    TrustManager[] trust = ExternalTls.trustManagers(caFile, System.getenv());
    return UrlConnectionHttpClient.builder().tlsTrustManagersProvider(() -> trust);
  }
}
