package io.spike.cli.auth;

import io.spike.api.SecretIdDetails;
import io.spike.api.SecretIdsRequest;
import io.spike.api.endpoint.AuthEndpoints;
import io.spike.api.wire.Codecs;
import io.spike.api.wire.RawJson;
import io.spike.cli.command.ClusterVerb;
import io.spike.cli.command.Console;
import io.spike.cli.line.Command;
import io.spike.cli.line.CommandException;
import io.spike.cli.line.ExitCode;
import io.spike.cli.line.ParsedArguments;
import io.spike.cli.output.Format;
import io.spike.cli.output.Renderer;
import io.spike.cli.output.Table;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.stream.Collectors;

/** The {@code spike auth secret-id list} command. */
final class SecretIdList extends ClusterVerb {

  SecretIdList() {
    super(/* write= */ false);
  }

  @Override
  protected Command declareCommand() {
    return Format.addTo(IssuerFlags
        .addTenantTo(Command.named("list", "<issuer> <role>", "List a role's valid secret IDs by their accessors.")));
  }

  @Override
  protected Call prepareCall(ParsedArguments parsed, Console console) throws CommandException {
    List<String> names = parsed.arguments(2, 2);
    Format format = Format.of(parsed);
    return client -> {
      List<SecretIdDetails> all = SecretIdCalls.call(client, AuthEndpoints.LIST_SECRET_IDS,
          new SecretIdsRequest(IssuerFlags.tenantOrOwn(parsed, client), names.getFirst(), names.get(1), ""))
          .secretIds();
      new Renderer(console.out(), format).print(all.stream().map(SecretIdList::document).toList(), () -> {
        Table table = new Table("ACCESSOR", "EXPIRES", "USES LEFT", "ADDRESSES", "CREATED BY", "METADATA");
        all.forEach(each -> table.row(each.accessor(), formatExpiry(each), IssuerGet.formatUses(each.usesLeft()),
            IssuerGet.formatRanges(each.boundCidrs()), each.createdBy(),
            each.metadata().entrySet().stream().map(label -> label.getKey() + "=" + label.getValue())
                .collect(Collectors.joining(", "))));
        console.out().print(all.isEmpty() ? "No secret IDs found.\n" : table.toString());
      });
      return ExitCode.OK;
    };
  }

  static RawJson document(SecretIdDetails secretId) {
    return RawJson.of(Codecs.of(SecretIdDetails.class).encode(secretId));
  }

  static String formatExpiry(SecretIdDetails secretId) {
    Instant expiresAt = secretId.expiresAt();
    return expiresAt == null ? "never" : expiresAt.truncatedTo(ChronoUnit.SECONDS).toString();
  }
}
