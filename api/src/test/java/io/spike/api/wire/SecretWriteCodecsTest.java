package io.spike.api.wire;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.spike.api.ListNamesAnswer;
import io.spike.api.ListNamesRequest;
import io.spike.api.RemoveVersionsRequest;
import io.spike.api.SecretDetails;
import io.spike.api.SecretValues;
import io.spike.api.WriteSecretRequest;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.OptionalLong;
import org.junit.jupiter.api.Test;

/** Codecs of the secret routes that upstream SPIKE does not have. */
class SecretWriteCodecsTest {

  private static <T> T roundTrip(Codec<T> codec, T message) throws BadMessageException {
    return codec.decode(codec.encode(message));
  }

  @Test
  void messagesRoundTrip() throws BadMessageException {
    var patch = new WriteSecretRequest("a b", SecretValues.of(Map.of("tls.crt", "x")), true, List.of("old"),
        OptionalLong.of(0));
    assertThat(roundTrip(Codecs.of(WriteSecretRequest.class), patch)).isEqualTo(patch);
    var remove = new RemoveVersionsRequest("a", List.of(1L, 2L), true, OptionalLong.of(7));
    assertThat(roundTrip(Codecs.of(RemoveVersionsRequest.class), remove)).isEqualTo(remove);
    var names = new ListNamesRequest("a/", true, "x", true, "a/b", 10);
    assertThat(roundTrip(Codecs.of(ListNamesRequest.class), names)).isEqualTo(names);
    var page = new ListNamesAnswer(List.of(new ListNamesAnswer.Name("a/", true, false)), "a/", null);
    assertThat(roundTrip(Codecs.of(ListNamesAnswer.class), page)).isEqualTo(page);
    var details = new SecretDetails("a", 0, 10, Instant.EPOCH, Instant.EPOCH, Instant.EPOCH,
        List.of(new SecretDetails.Version(3,
            SecretDetails.State.DELETED, true, Instant.EPOCH, Instant.EPOCH, "spiffe://a/b", List.of("k"))),
        null);
    assertThat(roundTrip(Codecs.of(SecretDetails.class), details)).isEqualTo(details);
    var withMetadata = new SecretDetails("a", 0, 10, Instant.EPOCH, Instant.EPOCH, null, true, "1h0m0s",
        Map.of("owner", "payments"), null, List.of(new SecretDetails.Version(3, SecretDetails.State.LIVE, false,
            Instant.EPOCH, null, "spiffe://a/b", List.of("k"), Instant.EPOCH.plusSeconds(3600))),
        null);
    assertThat(roundTrip(Codecs.of(SecretDetails.class), withMetadata)).isEqualTo(withMetadata);
  }

  @Test
  void omittedFieldsUseDefaults() throws BadMessageException {
    WriteSecretRequest write = Codecs.of(WriteSecretRequest.class).decode("{\"path\":\"a\"}".getBytes(UTF_8));
    assertThat(write).isEqualTo(new WriteSecretRequest("a", null, false, List.of(), OptionalLong.empty()));
  }

  @Test
  void negativeCasErrorNamesField() {
    assertThatThrownBy(() -> Codecs.of(WriteSecretRequest.class).decode("{\"cas\":-1}".getBytes(UTF_8)))
        .hasMessageContaining("'cas'");
  }
}
