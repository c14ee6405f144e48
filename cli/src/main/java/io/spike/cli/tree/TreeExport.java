package io.spike.cli.tree;

import io.spike.api.secret.Validation;
import io.spike.cli.command.CallErrors;
import io.spike.cli.command.ClusterVerb;
import io.spike.cli.command.Console;
import io.spike.cli.command.ReadArguments;
import io.spike.cli.io.OutputTarget;
import io.spike.cli.line.Command;
import io.spike.cli.line.CommandException;
import io.spike.cli.line.ExitCode;
import io.spike.cli.line.Flag;
import io.spike.cli.line.ParsedArguments;
import io.spike.cli.output.Format;
import io.spike.client.CallOptions;
import io.spike.client.SpikeClient;
import io.spike.client.SpikeException;
import java.util.Arrays;
import java.util.List;

/**
 * The {@code spike export} command: writes secrets as the file that {@code spike apply} reads. It writes nothing
 * until it has read every secret.
 */
public final class TreeExport extends ClusterVerb {

  private static final String TENANT = "--tenant";
  private static final String CLUSTER = "--cluster";
  private static final String NAMESPACE = "--namespace";
  private static final String OUT = "--output";
  private static final String FORMAT = "--format";
  private static final String NOTHING_EXPORTED = "Nothing was exported.";
  private static final String NARROW_SELECTION_ADVICE = NOTHING_EXPORTED + " To export only a part, use " + TENANT
      + ", " + CLUSTER + " or "
      + NAMESPACE + ", or name a folder: spike export FOLDER.";
  private static final String NARROW_FOLDER_ADVICE = NOTHING_EXPORTED
      + " To export only a part, name a narrower folder.";

  public TreeExport() {
    super(/* write= */ false);
  }

  @Override
  protected Command declareCommand() {
    return ReadArguments.addTo(Command.named("export", "[FOLDER]",
        "Write secrets as a JSON or YAML file that 'spike apply' reads.",
        "With FOLDER, it writes every secret in that folder by its relative path; / is all secrets.",
        "Without, it writes the hierarchy of tenants, clusters and namespaces, and fails if a secret is outside it.",
        "The output has the values in plain text, including those of expired and not yet valid secrets.",
        "It omits earlier versions, version settings and custom metadata.",
        "If a selected secret cannot be read, the command fails and writes nothing.",
        "\nExamples:\n  spike export tenants/acme -o acme.yaml\n  spike export --tenant acme -o acme.json"
            + "\n  spike export --tenant acme --cluster prod --namespace web --as-of 2h")
        .with(Flag.value("NAME", "export only this tenant; required unless you are a superuser", TENANT))
        .with(Flag.value("NAME", "export only this cluster", CLUSTER))
        .with(Flag.value("NAME", "export only this namespace, without the cluster's global secrets", NAMESPACE))
        .with(Flag.value("FORMAT", "json or yaml (default: json; yaml if a FOLDER is written to a .yaml or .yml file)",
            FORMAT).withChoices("json", "yaml"))
        .with(Flag.value("FILE", "write to this file, which is private if it is new; - prints", "-o", OUT)));
  }

  @Override
  protected CallOptions options(ParsedArguments parsed, CallOptions common) throws CommandException {
    return ReadArguments.applyTo(parsed, common);
  }

  @Override
  protected boolean isLongRunning(ParsedArguments parsed) {
    return true;
  }

  @Override
  protected Call prepareCall(ParsedArguments parsed, Console console) throws CommandException {
    ExportSelection selection = selection(parsed);
    String out = parsed.value(OUT, "");
    Format format = format(parsed, selection, console);
    return client -> {
      byte[] file = export(client, selection, format, console);
      try {
        OutputTarget.writeAll(out, console, file);
      } finally {
        Arrays.fill(file, (byte) 0);
      }
      return ExitCode.OK;
    };
  }

  private static ExportSelection selection(ParsedArguments parsed) throws CommandException {
    List<String> arguments = parsed.arguments(0, 1);
    if (arguments.isEmpty()) {
      String invalid = parsed.has(TENANT) ? Validation.tenantName(parsed.value(TENANT, "")) : null;
      if (invalid != null)
        throw CommandException.usage(TENANT + " " + invalid + ".");
      return new ExportSelection.Hierarchy(parsed.value(TENANT, ""), segment(parsed, CLUSTER),
          segment(parsed, NAMESPACE));
    }
    for (String flag : List.of(TENANT, CLUSTER, NAMESPACE)) {
      if (parsed.has(flag))
        throw CommandException
            .usage(flag + " cannot be used with FOLDER; give the full path, such as tenants/acme/db.");
    }
    String invalid = Folders.checkName(arguments.getFirst());
    if (invalid != null)
      throw CommandException.usage("FOLDER " + invalid + ".");
    return new ExportSelection.Folder(Folders.fromName(arguments.getFirst()));
  }

  private static Format format(ParsedArguments parsed, ExportSelection selection, Console console)
      throws CommandException {
    if (parsed.has(FORMAT)) {
      return switch (parsed.value(FORMAT, "")) {
        case "json", "j" -> Format.JSON;
        case "yaml", "y" -> Format.YAML;
        default -> throw CommandException.usage(FORMAT + " must be json or yaml.");
      };
    }
    if (!parsed.value(OUT, "").matches("(?i).*\\.ya?ml"))
      return Format.JSON;
    if (selection instanceof ExportSelection.Folder)
      return Format.YAML;
    // As released, the hierarchy is JSON under any file name.
    console.notice("writing JSON; for YAML, add " + FORMAT + " yaml");
    return Format.JSON;
  }

  private static String segment(ParsedArguments parsed, String flag) throws CommandException {
    String name = parsed.value(flag, "");
    if (parsed.has(flag) && !SecretTree.isSegment(name))
      throw CommandException.usage(flag + " must be one path segment.");
    return name;
  }

  private static byte[] export(SpikeClient client, ExportSelection selection, Format format, Console console)
      throws CommandException {
    List<SecretTree.Secret> secrets = List.of();
    try {
      ExportSnapshot snapshot = new ExportSnapshot(client, selection, console);
      secrets = snapshot.read();
      // To a caller who has only policies, a sealed tenant looks empty.
      if (secrets.isEmpty() && !selection.isEverything())
        throw new CommandException(ExitCode.NOT_FOUND,
            "No secrets that you may list were found; check the names, your permissions and the tenant's state."
                + (selection instanceof ExportSelection.Folder ? " FOLDER must be a folder, not a secret." : ""));
      boolean partial = !snapshot.isComplete();
      byte[] file = switch (selection) {
        case ExportSelection.Folder folder -> TreeWriter.writeFolder(folder.folder(), secrets, partial, format);
        case ExportSelection.Hierarchy hierarchy ->
          TreeWriter.writeHierarchy(secrets, partial, !hierarchy.namespace().isEmpty(), format);
      };
      ExportSnapshot.requireWithinLimit(file.length);
      return file;
    } catch (SpikeException e) {
      throw CallErrors.of(e, false).withDetail(NOTHING_EXPORTED);
    } catch (CommandException e) {
      throw e.withDetail(e.exitCode() == ExitCode.NOT_FOUND || e.exitCode() == ExitCode.UNAVAILABLE
          ? NOTHING_EXPORTED
          : selection instanceof ExportSelection.Folder ? NARROW_FOLDER_ADVICE : NARROW_SELECTION_ADVICE);
    } finally {
      secrets.forEach(secret -> secret.data().close());
    }
  }
}
