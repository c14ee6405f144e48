package io.spike.bench.micro;

import static java.nio.charset.StandardCharsets.US_ASCII;

import io.spike.store.proposal.Mutation;
import io.spike.store.secret.SecretCommand;
import java.util.OptionalLong;
import java.util.Random;

/** Sample data for the benchmarks. */
final class Samples {

  /** Size of a value in its stored form. */
  private static final int VALUE_BYTES = 256;
  private static final String JSON_PREFIX = "{\"password\":\"";
  private static final String JSON_SUFFIX = "\"}";
  private static final int VERSIONS_KEPT = 10;

  private Samples() {}

  /** The text of a secret whose stored form has 256 bytes. */
  static String password() {
    StringBuilder text = new StringBuilder();
    new Random(1).ints(VALUE_BYTES - JSON_PREFIX.length() - JSON_SUFFIX.length(), 'a', 'z' + 1)
        .forEach(text::appendCodePoint);
    return text.toString();
  }

  /** A value of 256 bytes, as it is stored. */
  static byte[] value() {
    return (JSON_PREFIX + password() + JSON_SUFFIX).getBytes(US_ASCII);
  }

  /** The path of a secret inside its tenant. */
  static String path(int number) {
    return "clusters/c1/namespaces/app-" + number % 100 + "/secrets/db-" + number;
  }

  static Mutation put(int number) {
    return Mutation.of(path(number), new SecretCommand.WriteSecret(OptionalLong.empty(), VERSIONS_KEPT), value());
  }
}
