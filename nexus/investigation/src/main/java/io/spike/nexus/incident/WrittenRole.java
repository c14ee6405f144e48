package io.spike.nexus.incident;

import io.spike.api.Issuer;
import io.spike.api.IssuerRole;
import io.spike.nexus.issuer.IssuerHistory;
import io.spike.store.incident.Finding;
import java.util.List;
import java.util.Optional;

/** Finds the roles that an entry of an issuer wrote. A finding names one by the ID that it had in one of its entries. */
final class WrittenRole {

  private WrittenRole() {}

  /** The roles that are new or changed. */
  static List<IssuerRole> in(Issuer written, Optional<Issuer> before) {
    return written.roles().stream().filter(role -> before.filter(old -> old.roles().contains(role)).isEmpty()).toList();
  }

  /** The role of a finding, as one of its entries wrote it. */
  static IssuerRole of(Finding finding, long entry, IssuerHistory issuers) {
    String name = finding.entries().stream().flatMap(each -> issuers.at(each).orElseThrow().roles().stream())
        .filter(role -> role.id() == finding.role()).findFirst().orElseThrow().name();
    return named(name, issuers.at(entry).orElseThrow()).orElseThrow();
  }

  static Optional<IssuerRole> named(String name, Issuer issuer) {
    return issuer.roles().stream().filter(role -> role.name().equals(name)).findFirst();
  }
}
