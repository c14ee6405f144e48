package io.spike.keeper.sealer;

import io.spike.api.platform.ExternalConnections;
import io.spike.identity.ExternalTls;
import java.io.IOException;
import java.time.Duration;
import software.amazon.awssdk.core.exception.SdkClientException;
import software.amazon.awssdk.http.SdkHttpClient;
import software.amazon.awssdk.http.SdkHttpService;
import software.amazon.awssdk.http.urlconnection.UrlConnectionHttpClient;
import software.amazon.awssdk.utils.AttributeMap;

/**
 * Creates the AWS SDK's HTTP clients with this machine's proxy and certificate authorities; the packaged runtime's trust
 * store is empty. Public because the SDK instantiates it for the STS client of its credential providers.
 */
public final class AwsHttp implements SdkHttpService {

  private static final Duration STS_TIMEOUT = Duration.ofSeconds(10);

  @Override
  public SdkHttpClient.Builder<?> createHttpClientBuilder() {
    return new StsBuilder();
  }

  private static final class StsBuilder implements SdkHttpClient.Builder<StsBuilder> {
    @Override
    public SdkHttpClient buildWithDefaults(AttributeMap defaults) {
      return client(STS_TIMEOUT);
    }
  }

  /** @param timeout for connecting, and for each read */
  static SdkHttpClient client(Duration timeout) {
    ExternalConnections connections;
    try {
      connections = new ExternalConnections(System.getenv(),
          ExternalTls.context(null, null, System.getenv()).getSocketFactory(), timeout, timeout);
    } catch (IOException e) {
      throw SdkClientException.create(e.getMessage(), e);
    }
    return UrlConnectionHttpClient.create(target -> {
      try {
        return connections.open(target);
      } catch (IOException e) {
        throw SdkClientException.create(e.getMessage(), e);
      }
    });
  }
}
