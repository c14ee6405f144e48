package io.spike.nexus.issuer;

import io.spike.api.Issuer;
import io.spike.identity.Role;
import io.spike.nexus.access.DeniedException;
import io.spike.nexus.call.Call;
import io.spike.nexus.call.Failure;
import org.jspecify.annotations.Nullable;

/** Keeps an issuer's OAuth client secret write-only. */
public final class ClientSecrets {

  private ClientSecrets() {}

  /** Whether the issuer has a secret that only nodes may send to the provider. */
  public static boolean isConfidential(Issuer issuer) {
    return !issuer.clientSecret().isEmpty() && !issuer.clientSecretPublic();
  }

  static Issuer redact(Issuer issuer) {
    return issuer.clientSecret().isEmpty() ? issuer : issuer.withClientSecret(Issuer.STORED_SECRET);
  }

  /** Replaces the placeholder with the stored secret, unless the change would give that secret to someone else. */
  static Issuer resolve(Call call, Issuer draft, @Nullable Issuer old) throws Failure, DeniedException {
    // Before any comparison with the stored issuer, which would let a pilot or an auditor test a guess.
    if (draft.hasLiteralClientSecret() && !call.principal().has(Role.SUPERUSER)) {
      throw call.permissions().explainedDenial(
          "only a superuser can set a client secret; send " + Issuer.STORED_SECRET + " to keep the current one");
    }
    if (!draft.clientSecret().equals(Issuer.STORED_SECRET)) {
      return draft;
    }
    if (old == null || old.clientSecret().isEmpty() || !KeyLocation.of(old).equals(KeyLocation.of(draft))
        || !old.clientId().equals(draft.clientId()) || old.clientSecretPublic() != draft.clientSecretPublic()) {
      throw Failure.badRequest(
          "no client secret is stored for this provider URL, CA, client ID and visibility; give the secret again");
    }
    return draft.withClientSecret(old.clientSecret());
  }
}
