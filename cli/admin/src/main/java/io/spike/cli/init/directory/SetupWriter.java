package io.spike.cli.init.directory;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.spike.cli.context.ContextDirectory;
import io.spike.cli.init.spec.BackupLocation;
import io.spike.cli.init.spec.ClientRole;
import io.spike.cli.init.spec.ClusterSpec;
import io.spike.cli.init.spec.Companion;
import io.spike.cli.init.spec.ComposeFile;
import io.spike.cli.init.spec.Host;
import io.spike.cli.init.spec.Server;
import io.spike.cli.init.spec.ServerSettings;
import io.spike.cli.init.spec.SpireEntries;
import io.spike.cli.io.PrivateFiles;
import io.spike.cli.line.CommandException;
import io.spike.identity.dev.Pem;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/** Brings the administrator's directory in line with a cluster's description. An interrupted run can be repeated. */
public final class SetupWriter {

  public static final Duration CERTIFICATE_LIFETIME = Duration.ofDays(365);

  /** The hosts and the clients' directories whose files have changed. */
  public record Changes(List<Host> hosts, List<Path> clients) {

    public boolean isEmpty() {
      return hosts.isEmpty() && clients.isEmpty();
    }
  }

  /** The directory of one server or companion, with the path of its SPIFFE ID and the files beside its certificate. */
  private record Service(CertificateFiles certificate, String path, List<String> hostNames,
      Map<String, byte[]> files) {}

  private final SetupDirectory setup;
  private final ClusterSpec spec;
  private final Map<String, byte[]> bucketFiles;

  public SetupWriter(SetupDirectory setup, ClusterSpec spec, Map<String, byte[]> bucketFiles) {
    this.setup = setup;
    this.spec = spec;
    this.bucketFiles = bucketFiles;
  }

  /** @param renew whether to issue valid certificates again */
  public Changes write(boolean renew) throws IOException, CommandException {
    ClusterSpec before = setup.exists() ? setup.spec() : null;
    ClientFiles clients = new ClientFiles(setup, spec);
    clients.requireUnusedOr(spec.admin(), ClientRole.SUPERUSER);
    if (!spec.equals(before)) {
      if (!spec.usesSpire())
        setup.caKeys().requireKeyOf(spec.signer());
      PrivateFiles.write(setup.root().resolve(ClusterSpec.FILE), spec.format());
    }
    writeSharedFiles();
    for (Host old : before == null ? List.<Host>of() : before.hosts()) {
      if (spec.hosts().stream().noneMatch(host -> host.name().equals(old.name())))
        PrivateFiles.delete(setup.host(old));
    }
    List<Host> changed = new ArrayList<>();
    for (Host host : spec.hosts()) {
      if (writeHost(host, renew) || (before != null && !before.sealer().equals(spec.sealer())))
        changed.add(host);
    }
    return new Changes(changed, clients.update(renew));
  }

  private void writeSharedFiles() throws IOException, CommandException {
    PrivateFiles.write(setup.root().resolve(".gitignore"), "# This directory has private keys.\n*\n");
    writeBucketFiles(setup.root());
    if (spec.usesSpire()) {
      PrivateFiles.write(setup.root().resolve(SpireEntries.FILE), SpireEntries.forCluster(spec));
      PrivateFiles.write(setup.root().resolve(SpireEntries.FINISH_FILE),
          SpireEntries.forFinish(spec, !setup.sudoForRestore().isEmpty()));
    } else {
      PrivateFiles.write(setup.root().resolve(ContextDirectory.BUNDLE), Pem.of(spec.bundle()));
    }
  }

  private void writeBucketFiles(Path directory) throws IOException {
    for (String name : BackupLocation.FILES.values()) {
      if (bucketFiles.containsKey(name))
        PrivateFiles.write(directory.resolve(name), bucketFiles.get(name));
      else
        Files.deleteIfExists(directory.resolve(name));
    }
  }

  private boolean writeHost(Host host, boolean renew) throws IOException, CommandException {
    List<Service> services = new ArrayList<>();
    for (Server server : Server.values()) {
      // Only a node gets the host's name, so that a Keeper's key cannot impersonate it to a Vault client.
      services.add(new Service(setup.certificate(host, server), server.role().path(),
          server == Server.NEXUS ? List.of(host.name()) : List.of(),
          serviceFiles(ServerSettings.format(spec, host, server, bucketFiles.keySet()),
              server == Server.NEXUS ? bucketFiles : Map.of())));
    }
    boolean reissuesAll = renew;
    for (Companion companion : Companion.values()) {
      services.add(new Service(new CertificateFiles(setup.host(host).resolve(companion.directoryName())),
          companion.path(), List.of(), serviceFiles(ServerSettings.format(spec, companion), Map.of())));
      // Nothing connects to a companion, so the servers' new certificates must show that its files are installed.
      reissuesAll |= isOutdated(services.getLast());
    }
    boolean changed = false;
    for (Service service : services) {
      if (reissuesAll || isOutdated(service)) {
        write(service);
        changed = true;
      }
    }
    Path directory = setup.host(host);
    writeBucketFiles(directory.resolve(Server.NEXUS.command()));
    if (!spec.usesSpire())
      changed |= PrivateFiles.write(directory.resolve(ComposeFile.FILE), ComposeFile.format(spec, bucketFiles));
    PrivateFiles.write(directory.resolve(SetupDirectory.HOST_FILE), host.name() + "\n");
    PrivateFiles.write(directory.resolve(ClusterSpec.FILE), spec.format());
    return changed;
  }

  private Map<String, byte[]> serviceFiles(String settings, Map<String, byte[]> others) throws IOException {
    Map<String, byte[]> files = new HashMap<>(others);
    files.put(ServerSettings.FILE, settings.getBytes(UTF_8));
    if (!spec.usesSpire())
      files.put(ContextDirectory.BUNDLE, Pem.of(spec.bundle()).getBytes(UTF_8));
    return files;
  }

  private boolean isOutdated(Service service) throws IOException {
    for (Map.Entry<String, byte[]> file : service.files.entrySet()) {
      if (!PrivateFiles.hasContent(service.certificate.directory().resolve(file.getKey()), file.getValue()))
        return true;
    }
    return !spec.usesSpire() && !service.certificate.isValidUnder(spec.signer());
  }

  /** Every change comes with a new certificate, so that a TLS handshake shows whether a server has its current files. */
  private void write(Service service) throws IOException, CommandException {
    if (!spec.usesSpire())
      service.certificate.issue(setup.caKeys(), spec.signer(), spec.id(service.path), service.hostNames,
          CERTIFICATE_LIFETIME);
    for (Map.Entry<String, byte[]> file : service.files.entrySet()) {
      PrivateFiles.write(service.certificate.directory().resolve(file.getKey()), file.getValue());
    }
  }
}
