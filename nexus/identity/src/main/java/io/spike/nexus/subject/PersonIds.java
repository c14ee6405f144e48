package io.spike.nexus.subject;

import io.spike.api.access.EscapedIds;
import io.spike.identity.SpiffeId;
import io.spike.nexus.call.Failure;
import java.util.Optional;

/** Converts between {@code person:NAME} and the SPIFFE ID of a personal certificate, {@code /person/NAME}. */
public final class PersonIds {

  static final String KEYWORD = "person";

  private static final String PATH_PREFIX = "/person/";

  private PersonIds() {}

  static SpiffeId idOf(String name, String trustDomain) throws Failure {
    Failure invalid = Failure
        .badRequest("a person is person:NAME, such as person:alice, with letters, digits, '.', '_' and '-'");
    if (name.contains("/")) {
      throw invalid;
    }
    try {
      return SpiffeId.parse(EscapedIds.fromReadable(prefix(trustDomain) + name));
    } catch (IllegalArgumentException _) {
      throw invalid;
    }
  }

  /** Empty for any other ID. */
  public static Optional<String> subjectOf(String id, String trustDomain) {
    String prefix = prefix(trustDomain);
    return id.startsWith(prefix) && id.indexOf('/', prefix.length()) < 0
        ? Optional.of(KEYWORD + ":" + EscapedIds.toReadable(id).substring(prefix.length()))
        : Optional.empty();
  }

  private static String prefix(String trustDomain) {
    return "spiffe://" + trustDomain + PATH_PREFIX;
  }
}
