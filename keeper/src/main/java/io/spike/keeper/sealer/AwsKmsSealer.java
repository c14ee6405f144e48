package io.spike.keeper.sealer;

import java.io.IOException;
import java.net.URI;
import java.time.Duration;
import java.util.Map;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;
import software.amazon.awssdk.auth.credentials.DefaultCredentialsProvider;
import software.amazon.awssdk.core.SdkBytes;
import software.amazon.awssdk.core.SdkSystemSetting;
import software.amazon.awssdk.core.exception.SdkException;
import software.amazon.awssdk.regions.Region;
import software.amazon.awssdk.services.kms.KmsClient;
import software.amazon.awssdk.services.kms.KmsClientBuilder;
import software.amazon.awssdk.services.kms.model.KmsException;

/**
 * Encrypts with a symmetric key in AWS KMS. The Keeper's name is the encryption context, so key policies can refer to it
 * and CloudTrail records it. The SDK's buffers keep the shards until they are collected.
 */
final class AwsKmsSealer extends BuiltInSealer {

  static final String KIND = "aws-kms";
  private static final Duration SOCKET_TIMEOUT = Duration.ofSeconds(5);

  private final SealerAddress.AwsKms address;
  private final Map<String, String> context;
  private volatile @Nullable KmsClient client;

  AwsKmsSealer(SealerAddress.AwsKms address, String keeperName) {
    super(KIND, keeperName);
    this.address = address;
    this.context = Map.of("spike:keeper", keeperName);
  }

  @Override
  byte[] encrypt(byte[] plaintext) throws IOException {
    return call("encrypt", kms -> kms.encrypt(request -> request.keyId(address.key()).encryptionContext(context)
        .plaintext(SdkBytes.fromByteArrayUnsafe(plaintext))).ciphertextBlob());
  }

  @Override
  byte[] decrypt(byte[] ciphertext) throws IOException {
    // An alias may have moved since. KMS then takes the key from the ciphertext, and the Keeper's role must allow it.
    String key = address.key().startsWith("alias/") || address.key().contains(":alias/") ? null : address.key();
    return call("decrypt", kms -> kms.decrypt(request -> request.keyId(key).encryptionContext(context)
        .ciphertextBlob(SdkBytes.fromByteArrayUnsafe(ciphertext))).plaintext());
  }

  private byte[] call(String action, Function<KmsClient, SdkBytes> request) throws IOException {
    try {
      return request.apply(client()).asByteArrayUnsafe();
    } catch (SdkException e) {
      throw new IOException("AWS KMS cannot " + action + " with " + address.key() + ": " + describe(e), e);
    }
  }

  private static String describe(SdkException failure) {
    if (failure instanceof KmsException refusal && refusal.awsErrorDetails().errorCode() != null) {
      String message = refusal.awsErrorDetails().errorMessage();
      return refusal.awsErrorDetails().errorCode() + (message == null || message.isEmpty() ? "" : ": " + message);
    }
    String message = String.valueOf(failure.getMessage());
    return message.contains("from any of the providers")
        ? "no credentials found; give the Keeper an AWS role, or set AWS_ACCESS_KEY_ID and AWS_SECRET_ACCESS_KEY"
        : message;
  }

  private KmsClient client() {
    KmsClient existing = client;
    if (existing != null) {
      return existing;
    }
    System.setProperty(SdkSystemSetting.SYNC_HTTP_SERVICE_IMPL.property(), AwsHttp.class.getName());
    KmsClientBuilder builder = KmsClient.builder().region(Region.of(address.region()))
        .credentialsProvider(DefaultCredentialsProvider.builder().build()).httpClient(AwsHttp.client(SOCKET_TIMEOUT));
    URI endpoint = address.endpoint();
    KmsClient built = (endpoint == null ? builder : builder.endpointOverride(endpoint)).build();
    client = built;
    return built;
  }

  @Override
  public void close() {
    KmsClient existing = client;
    if (existing != null) {
      existing.close();
    }
  }
}
