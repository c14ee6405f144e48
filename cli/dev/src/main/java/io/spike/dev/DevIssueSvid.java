package io.spike.dev;

import static java.nio.charset.StandardCharsets.US_ASCII;

import io.spike.api.text.GoDuration;
import io.spike.api.text.Printable;
import io.spike.cli.line.Command;
import io.spike.cli.line.CommandException;
import io.spike.cli.line.ExitCode;
import io.spike.cli.line.Flag;
import io.spike.cli.line.ParsedArguments;
import io.spike.identity.SpiffeId;
import io.spike.identity.dev.FileAuthority;
import io.spike.identity.dev.IssuedSvid;
import io.spike.identity.dev.Pem;
import java.io.IOException;
import java.io.PrintWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Duration;
import java.util.List;
import java.util.regex.Pattern;

/** {@code spike dev issue-svid}: writes an X.509-SVID in the layout of a Kubernetes TLS Secret. */
final class DevIssueSvid implements DevSubcommand {

  private static final Duration MAX_TTL = Duration.ofDays(36_500);
  private static final String LABEL = "[a-zA-Z0-9]([a-zA-Z0-9-]{0,61}[a-zA-Z0-9])?";
  private static final Pattern DNS_NAME = Pattern.compile("(?=.{1,253}$)(\\*\\.)?(" + LABEL + "\\.)*" + LABEL);
  private static final String CERTIFICATE = "tls.crt";
  private static final String KEY = "tls.key";
  private static final String BUNDLE = "ca.crt";

  @Override
  public Command command() {
    return Command.named("issue-svid", "", "Issue an X.509-SVID from a CA in PEM files.",
        "Writes tls.crt, tls.key and ca.crt, replacing existing files. Needs no cluster.",
        "For evaluation only: you must run it again to renew the SVID, and whoever can read the CA's key can issue any identity.",
        "\nExample:\n  spike dev issue-svid --ca-cert ca.crt --ca-key ca.key --spiffe-id spiffe://spike.ist/spike/nexus --output svid")
        .with(Flag.value("FILE", "certificate of the CA (required)", "--ca-cert"))
        .with(Flag.value("FILE", "unencrypted RSA or EC private key of the CA (required)", "--ca-key"))
        .with(Flag.value("ID", "SPIFFE ID of the SVID (required)", "--spiffe-id"))
        .with(Flag.value("NAME", "DNS name to include, for clients that verify host names; repeatable", "--dns-name")
            .repeatable())
        .with(Flag.value("DURATION", "lifetime of the SVID", "--ttl").withDefault("8760h"))
        .with(Flag.value("DIR", "directory to write the files to (required)", "--output"));
  }

  @Override
  public int run(ParsedArguments parsed, PrintWriter out, PrintWriter err) throws CommandException, IOException {
    parsed.arguments(0, 0);
    Path caCertificate = Path.of(required(parsed, "--ca-cert"));
    Path caKey = Path.of(required(parsed, "--ca-key"));
    Path directory = Path.of(required(parsed, "--output"));
    SpiffeId id = spiffeId(parsed);
    List<String> dnsNames = dnsNames(parsed);
    Duration ttl = ttl(parsed);
    FileAuthority authority;
    IssuedSvid svid;
    try {
      authority = FileAuthority.read(caCertificate, caKey);
      svid = authority.issue(id, dnsNames, ttl);
    } catch (IOException | IllegalArgumentException e) {
      throw CommandException.usage(Printable.line(e.getMessage() + "."));
    }
    for (String name : List.of(CERTIFICATE, KEY, BUNDLE)) {
      Path file = directory.resolve(name);
      if (Files.exists(file)
          && (Files.isSameFile(file, caKey) || (!name.equals(BUNDLE) && Files.isSameFile(file, caCertificate))))
        throw CommandException.usage(
            Printable
                .line("'" + file + "' belongs to the CA and would be replaced; use another directory for --output."));
    }
    Files.createDirectories(directory);
    write(directory.resolve(KEY), Pem.of(svid.key()), "rw-------");
    write(directory.resolve(CERTIFICATE), Pem.of(svid.chain()), "rw-r--r--");
    write(directory.resolve(BUNDLE), Pem.of(authority.bundle()), "rw-r--r--");
    out.println("Issued " + id + ", valid until " + svid.chain().getFirst().getNotAfter().toInstant() + ".");
    return ExitCode.OK;
  }

  private static String required(ParsedArguments parsed, String flag) throws CommandException {
    if (!parsed.has(flag))
      throw CommandException.usage(flag + " is required; run 'spike dev issue-svid --help' for usage.");
    return parsed.value(flag, "");
  }

  private static SpiffeId spiffeId(ParsedArguments parsed) throws CommandException {
    SpiffeId id;
    try {
      id = SpiffeId.parse(required(parsed, "--spiffe-id"));
    } catch (IllegalArgumentException e) {
      throw CommandException.usage(Printable.line("--spiffe-id: " + e.getMessage() + "."));
    }
    if (id.path().isEmpty())
      throw CommandException.usage("--spiffe-id needs a path, as in " + id + "/spike/nexus.");
    return id;
  }

  private static List<String> dnsNames(ParsedArguments parsed) throws CommandException {
    List<String> names = parsed.values("--dns-name");
    for (String name : names) {
      if (!DNS_NAME.matcher(name).matches())
        throw CommandException
            .usage(Printable.line("--dns-name must be a host name such as nexus.example.org, not '" + name + "'."));
    }
    return names;
  }

  private static Duration ttl(ParsedArguments parsed) throws CommandException {
    try {
      return GoDuration.parse(parsed.value("--ttl", ""), MAX_TTL);
    } catch (IllegalArgumentException e) {
      throw CommandException.usage(Printable.line("--ttl: " + e.getMessage() + "."));
    }
  }

  /** Replaces the file in one step, because a running process may read it, and an existing one may have wider permissions. */
  private static void write(Path file, String content, String permissions) throws IOException {
    Path staged = file.resolveSibling("." + file.getFileName() + ".new");
    Files.deleteIfExists(staged);
    Files.createFile(staged, PosixFilePermissions.asFileAttribute(PosixFilePermissions.fromString(permissions)));
    Files.writeString(staged, content, US_ASCII);
    Files.move(staged, file, StandardCopyOption.ATOMIC_MOVE);
  }
}
