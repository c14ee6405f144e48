package io.spike.cli.init.directory;

import io.spike.cli.context.Context;
import io.spike.cli.context.ContextDirectory;
import io.spike.cli.context.Setting;
import io.spike.cli.init.spec.ClientRole;
import io.spike.cli.init.spec.ClusterSpec;
import io.spike.cli.init.spec.Port;
import io.spike.cli.init.spec.SpireEntries;
import io.spike.cli.io.PrivateFiles;
import io.spike.cli.line.CommandException;
import io.spike.cli.line.ExitCode;
import io.spike.identity.dev.Pem;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.cert.CertificateException;
import java.security.cert.X509Certificate;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** Writes the directories that people and workloads receive. */
public record ClientFiles(SetupDirectory setup, ClusterSpec spec) {

  private static final String NOT_RENEWED = "not-renewed";

  /** Keeps a person's access from outlasting the time that was chosen for it. */
  public void excludeFromRenewal(String name, ClientRole role) throws IOException, CommandException {
    requireUnusedOr(name, role);
    if (role != ClientRole.WORKLOAD)
      PrivateFiles.write(files(name).directory().resolve(NOT_RENEWED),
          "This certificate was issued with --ttl. 'spike init renew' does not extend it.\n");
  }

  /** The directories of 0.4.0 have no marker, but their lifetime shows the flag, unless the CA's end has cut it. */
  private boolean hasFixedEnd(String name, ClientRole role, X509Certificate current) throws IOException {
    boolean endsWithCa = setup.caKeys().all().stream().anyMatch(ca -> Duration
        .between(current.getNotAfter().toInstant(), ca.certificate().getNotAfter().toInstant()).abs().toHours() == 0);
    return role != ClientRole.WORKLOAD && (Files.exists(files(name).directory().resolve(NOT_RENEWED))
        || (CertificateFiles.lifetime(current).minus(SetupWriter.CERTIFICATE_LIFETIME).abs().toHours() > 0
            && !endsWithCa));
  }

  /** Issues a certificate, or renews it. */
  public X509Certificate issue(String name, ClientRole role, Duration ttl) throws IOException, CommandException {
    requireUnusedOr(name, role);
    X509Certificate issued = files(name).issue(setup.caKeys(), spec.signer(), spec.id(role.path(name)), List.of(), ttl);
    writeContext(name);
    return issued;
  }

  void requireUnusedOr(String name, ClientRole role) throws IOException, CommandException {
    ClientRole existing = findRole(name).orElse(role);
    if (existing != role)
      throw new CommandException(ExitCode.CONFLICT, "'" + name + "' has a certificate with the role " + existing.label()
          + ", which would stay valid; use another name, such as " + name + "-" + role.label() + ".");
  }

  public Optional<Duration> findLifetime(String name) throws IOException {
    return files(name).read().map(CertificateFiles::lifetime);
  }

  public Optional<ClientRole> findRole(String name) throws IOException {
    X509Certificate certificate = files(name).read().orElse(null);
    try {
      Collection<List<?>> names = certificate == null ? null : certificate.getSubjectAlternativeNames();
      return Stream.of(ClientRole.values()).filter(role -> names != null
          && names.stream().anyMatch(each -> each.contains(spec.id(role.path(name)).toString()))).findFirst();
    } catch (CertificateException e) {
      throw new IOException("the certificate in '" + files(name).directory() + "' is damaged", e);
    }
  }

  /** Brings all directories up to date, and returns those that changed. Only the administrator's expired certificate is issued again. */
  List<Path> update(boolean renew) throws IOException, CommandException {
    PrivateFiles.createDirectories(files(spec.admin()).directory());
    List<Path> changed = new ArrayList<>();
    for (Path directory : PrivateFiles.list(setup.clients())) {
      String name = String.valueOf(directory.getFileName());
      if (name.equals(spec.admin()) ? updateAdmin(renew) : ClientRole.isName(name) && updateOther(name, renew))
        changed.add(directory);
    }
    return changed;
  }

  private boolean updateAdmin(boolean renew) throws IOException, CommandException {
    if (spec.usesSpire() || (!renew && files(spec.admin()).isValidUnder(spec.signer())))
      return writeContext(spec.admin());
    issue(spec.admin(), ClientRole.SUPERUSER, SetupWriter.CERTIFICATE_LIFETIME);
    return true;
  }

  private boolean updateOther(String name, boolean renew) throws IOException, CommandException {
    ClientRole role = findRole(name).orElse(null);
    if (role == null || role.isTemporary())
      return false;
    X509Certificate current = files(name).read().orElseThrow();
    if (!CertificateFiles.timeLeft(current).isPositive())
      return false;
    boolean hasFixedEnd = hasFixedEnd(name, role, current);
    if ((!renew || hasFixedEnd) && spec.signer().hasIssued(current))
      return writeContext(name);
    if (hasFixedEnd)
      excludeFromRenewal(name, role);
    issue(name, role, hasFixedEnd ? CertificateFiles.timeLeft(current) : CertificateFiles.lifetime(current));
    return true;
  }

  private boolean writeContext(String name) throws IOException, CommandException {
    Path directory = files(name).directory();
    Context context = Context.named(spec.contextName(name))
        .with(Setting.ADDRESSES, String.join(",", spec.urls(Port.API)))
        .with(Setting.TRUST_ROOT, spec.trustDomain()).with(Setting.SOCKET, spec.usesSpire() ? SpireEntries.SOCKET : "");
    boolean hasNewBundle = !spec.usesSpire()
        && PrivateFiles.write(directory.resolve(ContextDirectory.BUNDLE), Pem.of(spec.bundle()));
    return PrivateFiles.write(directory.resolve(ContextDirectory.CONTEXT), ContextDirectory.format(context))
        || hasNewBundle;
  }

  private CertificateFiles files(String name) {
    return new CertificateFiles(setup.clients().resolve(name));
  }
}
