package io.spike.nexus.secret;

import io.spike.api.SecretType;
import io.spike.api.secret.AttributeRules;
import io.spike.nexus.call.Failure;
import java.util.Set;

/** Finds the top-level keys in the stored JSON form of a secret version's values. */
@FunctionalInterface
public interface KeyNames {

  /** The keys that only one has, or whose values differ. */
  Set<String> findDifferences(byte[] first, byte[] second);

  default Set<String> extract(byte[] json) {
    return findDifferences(new byte[]{'{', '}'}, json);
  }

  /** Throws if a secret of this type cannot have these keys. */
  default void requireValid(SecretType type, byte[] json) throws Failure {
    String error = type == SecretType.KUBERNETES ? AttributeRules.keys(type, extract(json)) : null;
    if (error != null) {
      throw Failure.badRequest(error);
    }
  }
}
