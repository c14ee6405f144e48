package io.spike.api.endpoint;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.spike.api.ErrorCode;
import io.spike.api.SecretMetadataAnswer;
import io.spike.api.wire.SecretCodecs;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

class EndpointTest {

  @ParameterizedTest
  @EnumSource
  void errorBodyHasJsonShapeOfItsEndpoint(ErrorCode code) {
    String err = "\"err\":\"" + code.wire() + "\"}";

    assertThat(SecretEndpoints.PUT_SECRET.errorBody(code)).asString(UTF_8).isEqualTo("{" + err);
    assertThat(SecretEndpoints.GET_SECRET.errorBody(code)).asString(UTF_8).isEqualTo("{\"data\":null," + err);
    assertThat(CipherEndpoints.DECRYPT_BYTES.errorBody(code)).asString(UTF_8).isEqualTo("{\"plaintext\":null," + err);
    assertThat(SecretEndpoints.METADATA.errorBody(code))
        .isEqualTo(SecretCodecs.METADATA_ANSWER.encode(SecretMetadataAnswer.failed(code)));
  }
}
