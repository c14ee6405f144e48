package io.spike.keeper.sealer;

import io.spike.identity.ExternalTls;
import java.io.IOException;
import javax.net.ssl.TrustManager;
import software.amazon.awssdk.core.exception.SdkClientException;
import software.amazon.awssdk.http.SdkHttpService;
import software.amazon.awssdk.http.urlconnection.UrlConnectionHttpClient;

/**
 * Creates the AWS SDK's HTTP clients with this machine's certificate authorities, because the packaged runtime's trust
 * store is empty. Public because the SDK instantiates it for the STS client of its credential providers.
 */
public final class AwsHttp implements SdkHttpService {

  @Override
  public UrlConnectionHttpClient.Builder createHttpClientBuilder() {
    try {
      TrustManager[] trust = ExternalTls.trustManagers(null, System.getenv());
      return UrlConnectionHttpClient.builder().tlsTrustManagersProvider(() -> trust);
    } catch (IOException e) {
      throw SdkClientException.create(e.getMessage(), e);
    }
  }
}
