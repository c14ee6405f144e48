package io.spike.nexus.token;

import static org.assertj.core.api.Assertions.assertThat;

import io.spike.nexus.access.Credential;
import java.nio.file.Path;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Requests that are running while the recovery from a compromise replaces the token key. */
class TokenKeyReplacementTest {

  private final Credential workload = TokenFixture.newWorkload();

  @Test
  void newKeyEndsRunningRequests(@TempDir Path directory) throws Exception {
    try (TokenFixture node = new TokenFixture(directory)) {
      String token = node.issue(workload);
      Credential.Validity request = node.tokens.credential(token).orElseThrow().validity();
      node.onNextContact(node::replaceTokenKey);

      assertThat(node.tokens.find(token)).isEmpty();
      assertThat(request.invalidReason()).contains("all tokens were revoked after a compromise");
      assertThat(node.tokens.find(node.issue(workload))).isPresent();
    }
  }

  @Test
  void parentGetsNoChildUnderNewKey(@TempDir Path directory) throws Exception {
    try (TokenFixture node = new TokenFixture(directory)) {
      String parent = node.issue(workload);
      AtomicInteger clockReads = new AtomicInteger();
      Tokens tokens = node.newTokens(() -> {
        // The first read checks the parent, and the second precedes the child's signature.
        if (clockReads.incrementAndGet() == 2) {
          node.replaceTokenKey();
        }
        return node.now();
      });

      assertThat(
          tokens.createChild(workload, Optional.of(parent), new Tokens.Lifetime(Token.Type.SERVICE, 0, 0), false))
          .isEmpty();
      assertThat(clockReads).as("the child was signed").hasValueGreaterThan(2);
    }
  }
}
