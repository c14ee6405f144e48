package io.spike.nexus.incident;

import io.spike.api.Issuer;
import io.spike.api.IssuerRole;
import io.spike.nexus.access.IssuerScopedName;
import io.spike.nexus.issuer.IssuerHistory;
import io.spike.store.incident.Finding;
import io.spike.store.incident.Finding.Kind;

/** The AppRole role of a finding of secret IDs, as it was when the subject got them. */
record SecretIdRole(Issuer issuer, IssuerRole role) {

  /** Such a finding has the issuer's entry for its role, and the entries that record creations. */
  static SecretIdRole of(Finding finding, IssuerHistory issuers) {
    Issuer issuer = finding.entries().stream().flatMap(entry -> issuers.at(entry).stream()).findFirst().orElseThrow();
    return new SecretIdRole(issuer,
        issuer.roles().stream().filter(role -> role.id() == finding.role()).findFirst().orElseThrow());
  }

  /** Refers to the entry that created the role, so that a later change of the issuer is no new exposure. */
  Finding newFinding(IssuerHistory issuers, EntryNames names) {
    long entry = issuer.version();
    for (long previous = entry; issuers.at(previous).filter(this::isIn).isPresent(); previous = names.header(previous)
        .previousSequence()) {
      entry = previous;
    }
    return Item.newFinding(Kind.SECRET_IDS, names.header(entry).tenant(), Long.toString(role.id()), "", role.id())
        .addEntry(entry);
  }

  boolean isIn(Issuer version) {
    return version.roles().stream().anyMatch(each -> each.id() == role.id());
  }

  IssuerScopedName login() {
    return new IssuerScopedName(issuer.tenant(), issuer.name(), role.name());
  }
}
