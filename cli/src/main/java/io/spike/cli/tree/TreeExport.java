package io.spike.cli.tree;

import io.spike.api.Validation;
import io.spike.cli.command.ClusterVerb;
import io.spike.cli.command.Console;
import io.spike.cli.command.CallErrors;
import io.spike.cli.command.ReadArguments;
import io.spike.cli.io.OutputTarget;
import io.spike.cli.line.Command;
import io.spike.cli.line.CommandException;
import io.spike.cli.line.ExitCode;
import io.spike.cli.line.Flag;
import io.spike.cli.line.ParsedArguments;
import io.spike.client.CallOptions;
import io.spike.client.SpikeClient;
import io.spike.client.SpikeException;
import java.util.Arrays;
import java.util.List;

/**
 * The {@code spike export} command: writes secrets as the JSON file that {@code spike apply} reads. It writes nothing
 * until it has read every secret.
 */
public final class TreeExport extends ClusterVerb {

  private static final String TENANT = "--tenant";
  private static final String CLUSTER = "--cluster";
  private static final String NAMESPACE = "--namespace";
  private static final String OUT = "--out";
  private static final String NOTHING_EXPORTED = "Nothing was exported.";
  private static final String NARROW_SELECTION_ADVICE = NOTHING_EXPORTED + " To export only a part, use " + TENANT
      + ", " + CLUSTER + " or "
      + NAMESPACE + ".";

  public TreeExport() {
    super(/* write= */ false);
  }

  @Override
  protected Command declareCommand() {
    return ReadArguments.addTo(Command.named("export", "", "Write secrets as a JSON file that 'spike apply' reads.",
        "The output has the values in plain text, including those of expired and not yet valid secrets.",
        "If a selected secret cannot be read, the command fails and writes nothing.",
        "\nExamples:\n  spike export --tenant acme -o acme.json"
            + "\n  spike export --tenant acme --cluster prod --namespace web --as-of 2h")
        .with(Flag.value("NAME", "export only this tenant; required unless you are a superuser", TENANT))
        .with(Flag.value("NAME", "export only this cluster", CLUSTER))
        .with(Flag.value("NAME", "export only this namespace, without the cluster's global secrets", NAMESPACE))
        .with(Flag.value("FILE", "write the output to this file, readable only by its owner", "-o", OUT)));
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
    parsed.arguments(0, 0);
    String invalid = parsed.has(TENANT) ? Validation.tenantName(parsed.value(TENANT, "")) : null;
    if (invalid != null)
      throw CommandException.usage(TENANT + " " + invalid + ".");
    ExportSelection selection = new ExportSelection(parsed.value(TENANT, ""), segment(parsed, CLUSTER),
        segment(parsed, NAMESPACE));
    String out = parsed.value(OUT, "");
    return client -> {
      byte[] file = export(client, selection, console);
      try {
        OutputTarget.writeAll(out.equals("-") ? "" : out, console, file);
      } finally {
        Arrays.fill(file, (byte) 0);
      }
      return ExitCode.OK;
    };
  }

  private static String segment(ParsedArguments parsed, String flag) throws CommandException {
    String name = parsed.value(flag, "");
    if (parsed.has(flag) && !SecretTree.isSegment(name))
      throw CommandException.usage(flag + " must be one path segment.");
    return name;
  }

  private static byte[] export(SpikeClient client, ExportSelection selection, Console console) throws CommandException {
    List<SecretTree.Secret> secrets = List.of();
    try {
      secrets = new ExportSnapshot(client, selection, console).read();
      // To a caller who has only policies, a sealed tenant looks empty.
      if (secrets.isEmpty() && !selection.isEverything())
        throw new CommandException(ExitCode.NOT_FOUND,
            "No secrets that you may list were found; check the names, your permissions and the tenant's state.");
      byte[] file = TreeWriter.write(secrets, !selection.namespace().isEmpty());
      ExportSnapshot.requireWithinLimit(file.length);
      return file;
    } catch (SpikeException e) {
      throw CallErrors.of(e, false).withDetail(NOTHING_EXPORTED);
    } catch (CommandException e) {
      throw e.withDetail(e.exitCode() == ExitCode.NOT_FOUND || e.exitCode() == ExitCode.UNAVAILABLE
          ? NOTHING_EXPORTED
          : NARROW_SELECTION_ADVICE);
    } finally {
      secrets.forEach(secret -> secret.data().close());
    }
  }
}
