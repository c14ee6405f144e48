package io.spike.nexus;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.spike.api.AuditBundle;
import io.spike.api.AuditSpan;
import io.spike.api.audit.AuditFindings;
import io.spike.api.audit.AuditHistory;
import io.spike.api.wire.Codecs;
import io.spike.client.audit.BundleVerifier;
import io.spike.client.audit.FindingsVerifier;
import io.spike.client.audit.HistoryVerifier;
import io.spike.client.audit.SpanVerifier;
import io.spike.client.audit.UnprovenException;
import io.spike.client.audit.VerifierKey;
import io.spike.testkit.Prerequisites;
import java.io.ByteArrayInputStream;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;

/** Checks proofs with the Java verifiers and with verify.py, which must agree. */
record BothVerifiers(String logKey, Path directory) {

  /** Returns the output of verify.py. */
  String accept(Object proof, String... flags) throws Exception {
    verifyInJava(proof);
    String output = runPython(proof, flags);
    assertThat(output).startsWith("proven ");
    return output;
  }

  void reject(Object proof, String reason) throws Exception {
    assertThatThrownBy(() -> verifyInJava(proof)).isInstanceOf(UnprovenException.class).hasMessageContaining(reason);
    assertThat(runPython(proof, "--removed")).startsWith("not proven ");
  }

  String runPython(Object proof, String... flags) throws Exception {
    ProcessBuilder command = new ProcessBuilder("python3", "../../examples/verify.py", logKey.strip(),
        Files.write(directory.resolve("proof.json"), encode(proof)).toString()).redirectErrorStream(true);
    command.command().addAll(List.of(flags));
    try (InputStream output = Prerequisites.start(command).getInputStream()) {
      return new String(output.readAllBytes(), UTF_8);
    }
  }

  private void verifyInJava(Object proof) throws Exception {
    VerifierKey key = VerifierKey.parse(logKey);
    switch (proof) {
      case AuditBundle _ -> BundleVerifier.verify(encode(proof), key);
      case AuditSpan _ -> SpanVerifier.verify(encode(proof), key);
      case AuditFindings _ -> FindingsVerifier.verify(encode(proof), key);
      default -> HistoryVerifier.verify(new ByteArrayInputStream(encode(proof)), key, _ -> {});
    }
  }

  private static byte[] encode(Object proof) {
    return switch (proof) {
      case AuditBundle bundle -> Codecs.of(AuditBundle.class).encode(bundle);
      case AuditSpan span -> Codecs.of(AuditSpan.class).encode(span);
      case AuditFindings findings -> Codecs.of(AuditFindings.class).encode(findings);
      default -> Codecs.of(AuditHistory.class).encode((AuditHistory) proof);
    };
  }
}
