package io.spike.cli.init;

import static java.util.stream.Collectors.joining;

import io.spike.cli.command.Console;
import io.spike.cli.command.Durations;
import io.spike.cli.init.directory.ClientFiles;
import io.spike.cli.init.directory.SetupDirectory;
import io.spike.cli.init.directory.SetupWriter;
import io.spike.cli.init.spec.ClientRole;
import io.spike.cli.init.spec.ClusterSpec;
import io.spike.cli.line.Command;
import io.spike.cli.line.CommandException;
import io.spike.cli.line.ExitCode;
import io.spike.cli.line.Flag;
import io.spike.cli.line.ParsedArguments;
import io.spike.identity.SpiffeId;
import java.io.IOException;
import java.security.cert.X509Certificate;
import java.time.Duration;
import java.util.stream.Stream;

/** The {@code spike init certificate} command. */
final class InitCertificate extends InitVerb {

  private static final String ROLE = "--role";
  private static final String TTL = "--ttl";
  private static final Duration TEMPORARY_LIFETIME = Duration.ofHours(8);

  @Override
  public Command command() {
    return Command.named("certificate", "<name>", "Issue or renew the certificate of a person or workload.",
        "Writes a directory for 'spike context import'. A person or workload has no access until you grant it.",
        "If a person's certificate has a --ttl, 'spike init renew' does not extend it.",
        "To revoke a certificate, use 'spike auth block'." + "\n\nExamples:" + "\n  spike init certificate ann"
            + "\n  spike init certificate bob --role superuser --ttl 90d")
        .with(Flag
            .value("ROLE", "person, workload, superuser, auditor, recover or restore (default: as before, or person)",
                ROLE)
            .withChoices(Stream.of(ClientRole.values()).map(ClientRole::label).toArray(String[]::new)))
        .with(Flag.value("DURATION", "lifetime (default: as before, or 365d; 8h for recover and restore)", TTL))
        .with(directoryFlag());
  }

  @Override
  int execute(ParsedArguments parsed, Console console) throws IOException, CommandException {
    String name = parsed.arguments(1, 1).getFirst();
    SetupDirectory setup = directory(parsed, console);
    ClusterSpec spec = specWithCa(setup);
    ClientFiles clients = new ClientFiles(setup, spec);
    try {
      ClientRole.requireName(name);
      ClientRole role = parsed.has(ROLE)
          ? role(parsed.value(ROLE, ""))
          : clients.findRole(name).orElse(ClientRole.PERSON);
      Duration ttl = parsed.has(TTL)
          ? Durations.parse(parsed.value(TTL, ""))
          : clients.findLifetime(name)
              .orElse(role.isTemporary() ? TEMPORARY_LIFETIME : SetupWriter.CERTIFICATE_LIFETIME);
      if (parsed.has(TTL))
        clients.excludeFromRenewal(name, role);
      X509Certificate issued = clients.issue(name, role, ttl);
      SpiffeId id = spec.id(role.path(name));
      console.out().println("Issued " + id + ", valid until " + issued.getNotAfter().toInstant() + ".");
      console.out().println(
          "Give " + setup.clients().resolve(name) + " to its owner, who runs 'spike context import DIRECTORY'.");
      if (role == ClientRole.PERSON || role == ClientRole.WORKLOAD)
        console.out()
            .println("Grant access with 'spike access grant " + role.label() + ":" + name + " FOLDER/ --as reader'.");
      return ExitCode.OK;
    } catch (IllegalArgumentException e) {
      throw CommandException.usage(e.getMessage() + ".");
    }
  }

  private static ClientRole role(String label) throws CommandException {
    return Stream.of(ClientRole.values()).filter(role -> role.label().equals(label)).findFirst()
        .orElseThrow(() -> CommandException
            .usage(ROLE + " must be one of "
                + Stream.of(ClientRole.values()).map(ClientRole::label).collect(joining(", ")) + "."));
  }
}
