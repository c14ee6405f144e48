package io.spike.cli.mount;

import io.spike.api.Mount;
import io.spike.api.MountRequest;
import io.spike.api.MountType;
import io.spike.api.endpoint.MountEndpoints;
import io.spike.cli.command.ClusterVerb;
import io.spike.cli.command.Console;
import io.spike.cli.line.Command;
import io.spike.cli.line.CommandException;
import io.spike.cli.line.ExitCode;
import io.spike.cli.line.ParsedArguments;
import io.spike.cli.output.Fields;
import io.spike.cli.output.Format;
import io.spike.cli.output.Renderer;
import io.spike.cli.output.Table;
import java.util.List;
import java.util.stream.Stream;

/** The {@code spike mount list} command: lists mount aliases. */
final class MountList extends ClusterVerb {

  MountList() {
    super(/* write= */ false);
  }

  @Override
  protected Command declareCommand() {
    return Format.addTo(MountCommands.withTenant(Command.named("list", "", "List a tenant's mount aliases.")));
  }

  @Override
  protected Call prepareCall(ParsedArguments parsed, Console console) throws CommandException {
    parsed.arguments(0, 0);
    MountRequest request = new MountRequest(MountCommands.tenant(parsed), "");
    Format format = Format.of(parsed);
    return client -> {
      List<Mount> mounts = client.call(MountEndpoints.LIST_MOUNTS, request).mounts();
      List<Fields> document = mounts.stream()
          .map(mount -> new Fields().add("path", mount.path()).add("folder", mount.folder()).add("type",
              mount.type().wire()))
          .toList();
      new Renderer(console.out(), format).print(document, () -> {
        // Scripts read two columns, so the third appears only once it is needed.
        int columns = mounts.stream().allMatch(mount -> mount.type() == MountType.KV2) ? 2 : 3;
        Table table = new Table(Stream.of("PATH", "FOLDER", "TYPE").limit(columns).toArray(String[]::new));
        mounts.forEach(mount -> table.row(Stream.of(mount.path(),
            mount.type() == MountType.TRANSIT ? "-" : mount.folder().isEmpty() ? "/" : mount.folder(),
            mount.type().wire()).limit(columns).toArray(String[]::new)));
        table.print(console.out());
      });
      return ExitCode.OK;
    };
  }
}
