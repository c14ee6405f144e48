package io.spike.keeper;

import io.spike.api.cluster.ServerReport;
import io.spike.identity.Identity;
import io.spike.identity.Role;
import io.spike.identity.Roles;
import io.spike.identity.SpiffeId;
import java.io.ByteArrayInputStream;
import java.security.cert.CertificateException;
import java.security.cert.CertificateFactory;
import java.security.cert.X509Certificate;
import java.time.Duration;
import java.util.Base64;
import java.util.List;

/** Describes a node or Keeper for the checks that precede a new root key. */
public final class ServerReports {

  /** The roles whose certificates lead to the root key, or to all values. */
  private static final List<Role> KEY_ROLES = List.of(Role.NEXUS, Role.KEEPER, Role.RECOVER, Role.SUPERUSER);

  private ServerReports() {}

  /** The report has no name, because only the receiver knows under which one it has configured the server. */
  public static ServerReport of(Identity identity, Roles roles, String instance) {
    X509Certificate leaf = identity.chain().getFirst();
    List<String> authorities = KEY_ROLES.stream().flatMap(role -> roles.ids(role).stream()).map(SpiffeId::trustDomain)
        .flatMap(domain -> identity.bundles().getOrDefault(domain, List.of()).stream()).distinct()
        .map(ServerReports::encode).toList();
    return new ServerReport("", identity.problem().orElse(""), instance,
        Duration.between(leaf.getNotBefore().toInstant(), leaf.getNotAfter().toInstant()).toSeconds(), authorities);
  }

  /** Base64 of the certificate's DER. */
  public static String encode(X509Certificate certificate) {
    try {
      return Base64.getEncoder().encodeToString(certificate.getEncoded());
    } catch (CertificateException e) {
      throw new IllegalStateException("cannot encode a parsed certificate", e);
    }
  }

  /** Throws {@link IllegalArgumentException} unless {@link #encode} wrote the text. */
  public static X509Certificate decode(String text) {
    try {
      return (X509Certificate) CertificateFactory.getInstance("X.509")
          .generateCertificate(new ByteArrayInputStream(Base64.getDecoder().decode(text)));
    } catch (CertificateException e) {
      throw new IllegalArgumentException("not an X.509 certificate", e);
    }
  }
}
