package io.spike.cli.init;

import static java.nio.charset.StandardCharsets.UTF_8;
import static java.util.stream.Collectors.joining;

import io.spike.cli.command.Console;
import io.spike.cli.init.spec.BackupLocation;
import io.spike.cli.init.spec.ClientRole;
import io.spike.cli.init.spec.ClusterSpec;
import io.spike.cli.init.spec.Host;
import io.spike.cli.init.spec.Sealer;
import io.spike.cli.init.spec.Server;
import io.spike.cli.io.TextFile;
import io.spike.cli.line.Command;
import io.spike.cli.line.CommandException;
import io.spike.cli.line.Flag;
import io.spike.cli.line.ParsedArguments;
import io.spike.identity.PemFiles;
import io.spike.identity.dev.Pem;
import java.io.IOException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import java.util.stream.Stream;

/** The flags that describe a cluster. One that is omitted keeps its saved value. */
record SpecFlags(ParsedArguments parsed, Console console) {

  static final String HOST = "--host";
  static final String BACKUP = "--backup";
  static final String SPIRE = "--spire";
  private static final String REGION = "--backup-region";
  private static final String CREDENTIALS = "--backup-credentials";
  private static final String BACKUP_CA = "--backup-ca";
  private static final String SEALER = "--sealer";
  private static final String ADMIN = "--admin";
  private static final String TRUST_DOMAIN = "--trust-domain";
  private static final String PORT_OFFSET = "--port-offset";
  private static final int MAX_NAME_LENGTH = 22;

  static Command addTo(Command command) {
    return command
        .with(Flag
            .value("NAME[=ZONE]", "a machine's DNS name or IPv4 address; repeatable. Several hosts need zones", HOST)
            .repeatable())
        .with(Flag.value("TARGET",
            "a directory on another disk that all hosts share, s3://BUCKET/FOLDER or https://HOST/BUCKET/FOLDER",
            BACKUP))
        .with(Flag.value("FILE", "the bucket's access key and secret key, one per line (default: the hosts' IAM role)",
            CREDENTIALS))
        .with(Flag.value("NAME", "the bucket's region", REGION))
        .with(Flag.value("FILE", "the CA of the bucket's endpoint, if the hosts do not trust it", BACKUP_CA))
        .with(Flag.value("SEALER",
            "what encrypts the shards on disk: auto, tpm, key-file, aws-kms:KEY or pkcs11:ATTRIBUTES (default: auto)",
            SEALER))
        .with(Flag.value("NAME", "the administrator's name in the audit log (default: your user name)", ADMIN))
        .with(
            Flag.value("NAME", "the domain of all SPIFFE IDs, which cannot be changed later (default: the first host)",
                TRUST_DOMAIN))
        .with(Flag.value("N", "add this to the ports 8200, 8443, 8444 and 8553 to 8555", PORT_OFFSET))
        .with(Flag.toggle("write SPIRE registration entries instead of certificates", SPIRE));
  }

  /** The description of a new cluster, which has no CA yet. */
  ClusterSpec toNewSpec() throws CommandException {
    if (!parsed.has(HOST) || !parsed.has(BACKUP))
      throw CommandException
          .usage("a new cluster needs --host and --backup, as in 'spike init --host spike.example.org --backup "
              + "/mnt/backups'. To change a cluster, name its directory with --dir.");
    if (parsed.has(SPIRE) && !parsed.has(TRUST_DOMAIN))
      throw CommandException.usage(SPIRE + " requires the " + TRUST_DOMAIN + " of your SPIRE server.");
    List<Host> hosts = hosts(List.of(), 0);
    return new ClusterSpec(UUID.randomUUID(), List.of(ClusterSpec.FIRST_REVISION), name(hosts),
        parsed.value(TRUST_DOMAIN, hosts.getFirst().name()), hosts,
        backup("", ""), new Sealer(parsed.value(SEALER, Sealer.AUTO.value())), "", parsed.value(ADMIN, userName()),
        List.of());
  }

  /** @param members how many hosts have the cluster's data */
  ClusterSpec applyTo(ClusterSpec saved, int members) throws CommandException {
    if (!parsed.value(TRUST_DOMAIN, saved.trustDomain()).equals(saved.trustDomain())
        || (parsed.has(SPIRE) && !saved.usesSpire()))
      throw CommandException.usage("a cluster keeps its trust domain, " + saved.trustDomain()
          + ", and the source of its certificates; for a new cluster, use another --dir.");
    List<Host> hosts = hosts(saved.hosts(), members);
    Sealer sealer = new Sealer(parsed.value(SEALER, saved.sealer().value()));
    // Hosts keep their keys, so a change must promise no more than they have.
    boolean isCompatible = sealer.equals(saved.sealer())
        || (!sealer.equals(Sealer.TPM) && !sealer.isKeyService() && !saved.sealer().isKeyService());
    if (members > 0 && !isCompatible)
      throw CommandException
          .usage("the Keepers' shards are encrypted by the current sealer; to change it, set " + Sealer.VARIABLE
              + " and SPIKE_KEEPER_PREVIOUS_SEALER in " + Server.KEEPER.overridesFile() + " on each host.");
    requireMembersKept(saved.hosts().stream().limit(members).toList(), hosts);
    if (members == 0 && hosts.size() != saved.hosts().size() && !parsed.has(Init.RESTORE))
      console.notice(
          "nodes that have already started keep the earlier hosts; if the cluster was never bootstrapped, stop them and delete "
              + Server.NEXUS.dataDirectory());
    if (members == 0 && !parsed.has(Init.RESTORE) && saved.trustDomain().equals(saved.hosts().getFirst().name())
        && !saved.trustDomain().equals(hosts.getFirst().name()))
      console.notice("the trust domain stays " + saved.trustDomain()
          + "; if the cluster was never bootstrapped, start with another --dir to change it");
    return new ClusterSpec(saved.group(), saved.revisions(), members == 0 ? name(hosts) : saved.name(),
        saved.trustDomain(), hosts,
        backup(saved.backup().target(), saved.backup().region()), sealer, saved.sealerRevision(),
        parsed.value(ADMIN, saved.admin()),
        saved.authorities());
  }

  /** A position selects a Keeper's shard, and a majority must keep its data while another host is replaced. */
  private static void requireMembersKept(List<Host> members, List<Host> hosts) throws CommandException {
    List<String> names = hosts.stream().map(Host::name).toList();
    List<Host> replaced = members.stream().filter(member -> names.indexOf(member.name()) != member.number() - 1)
        .toList();
    if (hosts.size() < members.size() || replaced.size() > (members.size() > 1 ? 1 : 0)
        || replaced.stream().anyMatch(member -> names.contains(member.name())))
      throw CommandException
          .usage("this directory is for the cluster on " + members.stream().map(Host::name).collect(joining(", "))
              + "; list these hosts first and in this order, or use another --dir for a new cluster.");
  }

  /** Members keep their ports, because their peers and clients use them. */
  private List<Host> hosts(List<Host> saved, int members) throws CommandException {
    List<Host> hosts = new ArrayList<>();
    for (String text : parsed.has(HOST) ? parsed.list(HOST) : saved.stream().map(Host::name).toList()) {
      String[] parts = text.strip().split("=", 2);
      String name = parts[0].toLowerCase(Locale.ROOT);
      Optional<Host> before = saved.stream().filter(host -> host.name().equals(name)).findFirst();
      int offset = parsed.has(PORT_OFFSET) && before.filter(host -> host.number() <= members).isEmpty()
          ? parsed.number(PORT_OFFSET)
          : before.or(() -> saved.stream().findFirst()).map(Host::portOffset).orElse(0);
      hosts.add(
          new Host(hosts.size() + 1, name, parts.length > 1 ? parts[1] : before.map(Host::zone).orElse(""), offset));
    }
    if (hosts.isEmpty())
      throw CommandException.usage(HOST + " names no host.");
    int requested = parsed.has(PORT_OFFSET) ? parsed.number(PORT_OFFSET) : hosts.getFirst().portOffset();
    if (hosts.stream().noneMatch(host -> host.portOffset() == requested))
      throw CommandException
          .usage("hosts that have joined keep their ports; " + PORT_OFFSET + " applies only to new ones.");
    return hosts;
  }

  private BackupLocation backup(String target, String region) throws CommandException {
    BackupLocation backup = new BackupLocation(parsed.value(BACKUP, target), parsed.value(REGION, region));
    if (backup.isDirectory() && Stream.of(REGION, CREDENTIALS, BACKUP_CA).anyMatch(parsed::has))
      throw CommandException
          .usage(CREDENTIALS + ", " + REGION + " and " + BACKUP_CA + " are for a bucket, not a directory.");
    return backup;
  }

  /** The bucket's files, by name. */
  Map<String, byte[]> bucketFiles(BackupLocation backup, Map<String, byte[]> saved)
      throws IOException, CommandException {
    Map<String, byte[]> files = new HashMap<>(backup.isDirectory() ? Map.of() : saved);
    if (parsed.has(CREDENTIALS)) {
      List<String> lines = TextFile.read(parsed.value(CREDENTIALS, ""), console).lines().map(String::strip)
          .filter(line -> !line.isEmpty()).toList();
      if (lines.size() != 2 || !lines.getFirst().matches("[^=\\s\\[,]+"))
        throw CommandException
            .usage("the file of " + CREDENTIALS + " must have only the access key and the secret key, one per line.");
      files.put(BackupLocation.CREDENTIALS, (String.join("\n", lines) + "\n").getBytes(UTF_8));
    }
    if (parsed.has(BACKUP_CA))
      files.put(BackupLocation.CA, Pem
          .of(PemFiles.completeCertificates(console.directory().resolve(parsed.value(BACKUP_CA, "")))).getBytes(UTF_8));
    return files;
  }

  private String userName() {
    return Stream.of(console.variable("SUDO_USER"), console.variable("USER"), System.getProperty("user.name"))
        .filter(ClientRole::isName).findFirst().orElse("admin");
  }

  private static String name(List<Host> hosts) {
    String first = hosts.getFirst().name();
    return first.substring(0, Math.min(first.length(), MAX_NAME_LENGTH));
  }
}
