package io.spike.cli.audit;

import io.spike.api.AuditStorageRequest;
import io.spike.api.AuditStorageResponse;
import io.spike.api.text.ByteSize;
import io.spike.api.wire.Codecs;
import io.spike.api.wire.RawJson;
import io.spike.cli.command.ClusterVerb;
import io.spike.cli.command.Confirmation;
import io.spike.cli.command.Console;
import io.spike.cli.config.kind.AuditStorageWarnings;
import io.spike.cli.line.Command;
import io.spike.cli.line.CommandException;
import io.spike.cli.line.ExitCode;
import io.spike.cli.line.Flag;
import io.spike.cli.line.ParsedArguments;
import io.spike.cli.output.Format;
import io.spike.cli.output.Renderer;
import java.util.List;
import java.util.Objects;
import java.util.Optional;

/** The {@code spike audit storage} command: shows or sets the audit log's size limit and archive. */
public final class AuditStorageCommand extends ClusterVerb {

  private static final String SIZE_LIMIT = "--size-limit";
  private static final OnOffFlags ARCHIVE = new OnOffFlags("--archive", "--no-archive");

  public AuditStorageCommand() {
    super(/* write= */ true);
  }

  @Override
  protected Command declareCommand() {
    return Format.addTo(Confirmation.addTo(Command.named("storage", "[set]",
        "Show or set the audit log's size limit and archive.",
        "Beyond the limit, the oldest access and denial",
        "records are archived or, without an archive, deleted. Settings that you omit stay as they are."
            + "\n\nExamples:\n  spike audit storage\n  spike audit storage set --size-limit 2GiB --archive")
        .with(Flag.value("SIZE", "packed records to keep on each node, such as 2GiB; 0 for no limit", SIZE_LIMIT))
        .with(Flag.toggle("move records beyond the limit to the nodes' SPIKE_NEXUS_AUDIT_ARCHIVE", ARCHIVE.on()))
        .with(Flag.toggle("delete records beyond the limit", ARCHIVE.off()))));
  }

  @Override
  protected Call prepareCall(ParsedArguments parsed, Console console) throws CommandException {
    List<String> arguments = parsed.arguments(0, 1);
    Format format = Format.of(parsed);
    Long sizeLimit = parsed.has(SIZE_LIMIT) ? parseSizeLimit(parsed.value(SIZE_LIMIT, "")) : null;
    Boolean archive = ARCHIVE.read(parsed);
    boolean hasChange = sizeLimit != null || archive != null;
    if (arguments.isEmpty() && !hasChange)
      return client -> print(client.audit().storage(), console, format);
    if (!arguments.equals(List.of("set")) || !hasChange)
      throw CommandException.usage("use 'spike audit storage' to show the settings, or 'spike audit storage set' with "
          + SIZE_LIMIT + ", " + ARCHIVE.on() + " or " + ARCHIVE.off() + " to change them.");
    return client -> {
      AuditStorageResponse current = client.audit().storage();
      Optional<String> effect = AuditStorageWarnings.irreversibleEffect(current,
          Objects.requireNonNullElse(sizeLimit, current.sizeLimit()),
          Objects.requireNonNullElse(archive, current.archive()));
      effect.ifPresent(console::notice);
      if (effect.isPresent() && !Confirmation.confirm(parsed, console, "Continue?"))
        return ExitCode.OK;
      return print(client.audit().setStorage(sizeLimit, archive), console, format);
    };
  }

  private static long parseSizeLimit(String text) throws CommandException {
    try {
      long bytes = ByteSize.parse(text);
      String error = AuditStorageRequest.sizeLimitError(bytes);
      if (error != null)
        throw CommandException.usage(SIZE_LIMIT + ": " + error + ".");
      return bytes;
    } catch (IllegalArgumentException e) {
      throw CommandException.usage(SIZE_LIMIT + ": " + e.getMessage() + ".");
    }
  }

  private static int print(AuditStorageResponse storage, Console console, Format format) {
    new Renderer(console.out(), format).print(RawJson.of(Codecs.of(AuditStorageResponse.class).encode(storage)),
        () -> console.out().print(describe(storage)));
    storage.warnings().forEach(warning -> console.notice("warning: " + warning));
    return ExitCode.OK;
  }

  private static String describe(AuditStorageResponse storage) {
    if (!storage.enabled())
      return """
          Compaction  off
          Size limit  none; set one with 'spike audit storage set --size-limit SIZE'
          """;
    boolean limited = storage.sizeLimit() > 0;
    return """
        Compaction  on, packed up to entry %s of %s
        Size limit  %s
        Archive     %s
        Records     %s on each node, %s in the archive
        Hashes      %s
        Summary     %s
        Deleted     %s
        """.formatted(storage.packedUpTo(), storage.sequence(), limited ? ByteSize.format(storage.sizeLimit()) : "none",
        storage.archive() ? "on" + (limited ? "" : ", but nothing moves there without a size limit") : "off",
        ByteSize.format(storage.localBytes()), ByteSize.format(storage.archivedBytes()),
        ByteSize.format(storage.tileBytes()), ByteSize.format(storage.summaryBytes()),
        (storage.trimmedUntil() == null ? "nothing" : "records up to " + Renderer.text(storage.trimmedUntil()))
            + " by the size limit");
  }
}
