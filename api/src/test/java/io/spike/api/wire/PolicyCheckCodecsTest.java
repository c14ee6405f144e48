package io.spike.api.wire;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.spike.api.ErrorCode;
import io.spike.api.ExplainAnswer;
import io.spike.api.ExplainRequest;
import io.spike.api.LintAnswer;
import io.spike.api.LintRequest;
import io.spike.api.Position;
import io.spike.api.PutPolicyRequest;
import java.util.List;
import java.util.OptionalLong;
import org.junit.jupiter.api.Test;

class PolicyCheckCodecsTest {

  private static <T> void assertMessage(Codec<T> codec, T message, String json) throws BadMessageException {
    byte[] bytes = json.replace('\'', '"').getBytes(UTF_8);
    assertThat(new String(codec.encode(message), UTF_8)).isEqualTo(new String(bytes, UTF_8));
    assertThat(codec.decode(bytes)).isEqualTo(message);
  }

  @Test
  void messagesRoundTrip() throws BadMessageException {
    assertMessage(Codecs.of(ExplainRequest.class), new ExplainRequest("spiffe://a/b", "db", "read"),
        "{'spiffeid':'spiffe://a/b','path':'db','action':'read'}");
    ExplainAnswer.PolicyVersion p = new ExplainAnswer.PolicyVersion("p", 2, new Position(1, 42));
    assertMessage(Codecs.of(ExplainAnswer.class),
        new ExplainAnswer(true, "policy p version 2", p, List.of(), null, List.of(), List.of(), ""),
        "{'allowed':true,'reason':'policy p version 2','policy':{'name':'p','version':2,'position':'1.42'},'near':[]}");
    assertMessage(Codecs.of(ExplainAnswer.class),
        new ExplainAnswer(false, "no", null, List.of(new ExplainAnswer.Near(p, "is far")), null, List.of(), List.of(),
            ""),
        "{'allowed':false,'reason':'no','policy':null,"
            + "'near':[{'name':'p','version':2,'position':'1.42','missing':'is far'}]}");
    assertMessage(Codecs.of(LintRequest.class),
        new LintRequest("", List.of(new PutPolicyRequest("p", "^a$", "^b$", List.of("read"), OptionalLong.empty()))),
        "{'policies':[{'name':'p','spiffeidPattern':'^a$','pathPattern':'^b$','permissions':['read']}]}");
    assertMessage(Codecs.of(LintRequest.class), new LintRequest("acme", List.of()),
        "{'tenant':'acme','policies':[]}");
    assertMessage(Codecs.of(LintAnswer.class),
        new LintAnswer(List.of(new LintAnswer.Finding("p", "unused", "it is")), 3, null),
        "{'findings':[{'policy':'p','rule':'unused','text':'it is'}],'unchecked':3}");
    assertThat(Codecs.of(LintAnswer.class).decode("{\"err\":\"api_bad_request\"}".getBytes(UTF_8)).err())
        .isEqualTo(ErrorCode.API_BAD_REQUEST);
  }
}
