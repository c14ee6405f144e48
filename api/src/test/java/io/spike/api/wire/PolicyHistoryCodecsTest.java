package io.spike.api.wire;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.spike.api.ErrorCode;
import io.spike.api.PolicyHistoryAnswer;
import io.spike.api.PolicyHistoryRequest;
import io.spike.api.Position;
import java.time.Instant;
import java.util.List;
import org.junit.jupiter.api.Test;

class PolicyHistoryCodecsTest {

  private static <T> void assertMessage(Codec<T> codec, T message, String json) throws BadMessageException {
    byte[] bytes = json.replace('\'', '"').getBytes(UTF_8);
    assertThat(new String(codec.encode(message), UTF_8)).isEqualTo(new String(bytes, UTF_8));
    assertThat(codec.decode(bytes)).isEqualTo(message);
  }

  @Test
  void messagesRoundTripAndLastPageOmitsNextCursor() throws BadMessageException {
    assertMessage(Codecs.of(PolicyHistoryRequest.class), new PolicyHistoryRequest("p", 17), "{'name':'p','from':17}");
    PolicyHistoryAnswer.Change change = new PolicyHistoryAnswer.Change(2, true, new Position(1, 42),
        Instant.parse("2026-01-02T03:04:05.6Z"), "spiffe://a/b");
    String json = "{'version':2,'deleted':true,'position':'1.42','time':'2026-01-02T03:04:05.6Z',"
        + "'actor':'spiffe://a/b'}";
    assertMessage(Codecs.of(PolicyHistoryAnswer.class), new PolicyHistoryAnswer(List.of(change), 17, null),
        "{'changes':[" + json + "],'next':17}");
    assertMessage(Codecs.of(PolicyHistoryAnswer.class), new PolicyHistoryAnswer(List.of(change), 0, null),
        "{'changes':[" + json + "]}");
    assertThat(Codecs.of(PolicyHistoryAnswer.class).decode("{\"err\":\"api_not_found\"}".getBytes(UTF_8)))
        .isEqualTo(new PolicyHistoryAnswer(List.of(), 0, ErrorCode.API_NOT_FOUND));
  }
}
