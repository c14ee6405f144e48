package io.spike.spring;

import org.springframework.boot.diagnostics.AbstractFailureAnalyzer;
import org.springframework.boot.diagnostics.FailureAnalysis;

/** Replaces the stack trace of a failed start with the cause and the next step. */
final class SpikeFailureAnalyzer extends AbstractFailureAnalyzer<SpikeStartupException> {

  @Override
  protected FailureAnalysis analyze(Throwable rootFailure, SpikeStartupException cause) {
    return new FailureAnalysis(cause.problem(), cause.action(), cause);
  }
}
