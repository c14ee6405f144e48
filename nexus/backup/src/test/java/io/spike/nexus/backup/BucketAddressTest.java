package io.spike.nexus.backup;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class BucketAddressTest {

  @ParameterizedTest
  @CsvSource({"https://s3.example.org/bk/a/b/, auto, https://s3.example.org false bk a/b/ given",
      "https://minio.s3.example.org:9000/bk, auto, https://minio.s3.example.org:9000 false bk  given",
      "http://127.0.0.1:9000/bk/a, path, http://127.0.0.1:9000 false bk a/ given",
      "https://s3.eu-west-1.amazonaws.com/bk/a, auto, https://s3.eu-west-1.amazonaws.com false bk a/ eu-west-1",
      "https://my.bk.s3.us-gov-west-1.amazonaws.com/spike, auto, "
          + "https://s3.us-gov-west-1.amazonaws.com true my.bk spike/ us-gov-west-1",
      "https://bk.s3.amazonaws.com, auto, https://s3.amazonaws.com true bk  given",
      "https://bk.objects.example.org/spike, virtual-host, https://objects.example.org true bk spike/ given",
      "s3://bk/spike, auto, null true bk spike/ given"})
  void parsesEndpointBucketFolderAndRegion(String target, String addressing, String expected) {
    BucketAddress address = BucketAddress.parse(target, addressing, "given");
    assertThat(address.endpoint() + " " + address.virtualHost() + " " + address.bucket() + " " + address.folder() + " "
        + address.region()).isEqualTo(expected);
  }

  @ParameterizedTest
  @CsvSource({"https://s3.example.org, auto", "http://s3.example.org/bk, auto", "https://user@s3.example.org/bk, auto",
      "https://s3.example.org/Bucket, auto", "https://s3.amazonaws.com/bk, virtual-host", "s3://, auto",
      "http://127.0.0.1:9000/bk, virtual-host", "https://minio/bk, virtual-host", "backups, auto"})
  void invalidTargetIsRejected(String target, String addressing) {
    assertThatIllegalArgumentException().isThrownBy(() -> BucketAddress.parse(target, addressing, "given"));
  }
}
