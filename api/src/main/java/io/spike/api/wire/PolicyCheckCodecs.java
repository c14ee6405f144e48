package io.spike.api.wire;

import io.spike.api.ExplainAnswer;
import io.spike.api.ExplainRequest;
import io.spike.api.LintAnswer;
import io.spike.api.LintRequest;

/**
 * JSON codecs for explaining an access decision ({@code /v1/acl/explain}) and linting policies ({@code /v1/acl/lint}).
 */
public final class PolicyCheckCodecs {

  public static final Codec<ExplainRequest> EXPLAIN_REQUEST = Codecs.of(ExplainRequest.class);
  public static final Codec<ExplainAnswer> EXPLAIN_ANSWER = Codecs.of(ExplainAnswer.class);
  public static final Codec<LintRequest> LINT_REQUEST = Codecs.of(LintRequest.class);
  public static final Codec<LintAnswer> LINT_ANSWER = Codecs.of(LintAnswer.class);

  private PolicyCheckCodecs() {}
}
