package io.spike.cli.config.kind;

import io.spike.api.Issuer;
import io.spike.api.IssuerRole;
import io.spike.api.IssuersAnswer;
import io.spike.api.PutIssuerRequest;
import io.spike.api.endpoint.AuthEndpoints;
import io.spike.client.SpikeClient;
import java.util.List;
import java.util.OptionalLong;

/**
 * The write of a whole issuer, for configurations and the {@code spike auth} commands.
 *
 * @param expectedVersion the version to replace, 0 to create the issuer
 */
public record IssuerWrite(Issuer desired, long expectedVersion) {

  public IssuersAnswer send(SpikeClient client, boolean isDryRun) {
    return client.call(isDryRun ? AuthEndpoints.CHECK_ISSUER : AuthEndpoints.PUT_ISSUER,
        new PutIssuerRequest(desired, OptionalLong.of(expectedVersion), /* extendedSettings= */ true));
  }

  /** The roles whose credentials a write revokes: the server removes them, or gives them a new ID. */
  public static List<IssuerRole> revokedRoles(Issuer old, IssuersAnswer response) {
    List<IssuerRole> kept = response.issuers().getFirst().roles();
    return old.roles().stream().filter(role -> kept.stream().noneMatch(next -> next.id() == role.id())).toList();
  }

  /** What its roles give out, for messages. */
  public static String credentials(Issuer issuer) {
    return issuer.isAppRole() ? "tokens and secret IDs" : "tokens";
  }
}
