package io.spike.cli.secret;

import io.spike.api.SecretSettings;
import io.spike.api.WriteMetadataRequest;
import io.spike.cli.command.CallErrors;
import io.spike.cli.command.ClusterVerb;
import io.spike.cli.command.Console;
import io.spike.cli.command.Durations;
import io.spike.cli.line.Command;
import io.spike.cli.line.CommandException;
import io.spike.cli.line.ExitCode;
import io.spike.cli.line.Flag;
import io.spike.cli.line.ParsedArguments;
import io.spike.client.SpikeClient;
import io.spike.client.SpikeException;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * The {@code spike secret metadata put} command: updates a secret's attributes (type, labels, validity period), version
 * settings and custom metadata.
 */
public final class SecretMetadataPut extends ClusterVerb {

  private static final String MAX_VERSIONS = "--max-versions";
  private static final String CAS_REQUIRED = "--cas-required";
  private static final String DELETE_VERSION_AFTER = "--delete-version-after";
  private static final String CUSTOM = "--custom-metadata";
  private static final String REMOVE_CUSTOM = "--remove-custom-metadata";
  private static final String NON_SECRET_KEY = "--non-secret-key";
  private static final String SECRET_KEY = "--secret-key";

  public SecretMetadataPut() {
    super(/* write= */ true);
  }

  @Override
  protected Command declareCommand() {
    return AttributeFlags.addTo(Command
        .named("put", "<path>", "Update a secret's type, labels, validity period, version settings or custom metadata.",
            "Whatever you do not name stays as it is. Do not store secrets in labels, annotations or custom metadata.",
            "\nExamples:\n  spike secret metadata put app/db --max-versions 5 --custom-metadata owner=shop"
                + "\n  spike secret metadata put app/db --label app=shop --renew-by 90d")
        .with(Flag.value("N", "number of versions to keep, from the next write on; 0 unsets it", MAX_VERSIONS))
        .with(Flag.value("BOOL", "whether writes must use --cas: true or false", CAS_REQUIRED)
            .withChoices("true", "false"))
        .with(Flag.value("TIME", "lifetime of versions written from now on, such as 90m, 12h or 30d; 0 unsets it",
            DELETE_VERSION_AFTER))
        .with(Flag.value("KEY=VALUE", "set this key of the custom metadata; repeatable", CUSTOM).repeatable())
        .with(Flag.value("KEY", "remove this key from the custom metadata; repeatable", REMOVE_CUSTOM).repeatable())
        .with(Flag.value("KEY", "have exposure reports ignore this key, such as port; repeatable", NON_SECRET_KEY)
            .repeatable())
        .with(Flag.value("KEY", "undo " + NON_SECRET_KEY + "; repeatable", SECRET_KEY).repeatable()));
  }

  @Override
  protected Call prepareCall(ParsedArguments parsed, Console console) throws CommandException {
    WriteMetadataRequest request = new WriteMetadataRequest(SecretArguments.path(parsed.arguments(1, 1).getFirst()),
        parsed.has(MAX_VERSIONS) ? Long.valueOf(parsed.number(MAX_VERSIONS)) : null, casRequired(parsed),
        lifetime(parsed), parsed.pairs(CUSTOM), parsed.values(REMOVE_CUSTOM), parsed.values(NON_SECRET_KEY),
        parsed.values(SECRET_KEY));
    Optional<AttributeFlags> flags = AttributeFlags.of(parsed);
    if (request.isEmpty() && flags.isEmpty())
      throw CommandException.usage("nothing to change; see 'spike secret metadata put --help' for the flags.");
    return client -> {
      requireRemovedKeys(client, request);
      List<String> warnings = flags.isEmpty()
          ? writeSettings(client, request)
          : write(client, request, new AttributeUpdate(client, request.path(), flags.get(), console));
      console.out().println("OK");
      warnings.forEach(console::notice);
      return ExitCode.OK;
    };
  }

  private static void requireRemovedKeys(SpikeClient client, WriteMetadataRequest request) throws CommandException {
    if (request.removedCustomMetadata().isEmpty() && request.secretKeys().isEmpty())
      return;
    SecretSettings old = CurrentSecret.metadata(client, request.path()).settings();
    AttributeUpdate.requireNoneMissing("custom metadata keys",
        DroppedKeys.between(request.removedCustomMetadata(), old.customMetadata().keySet()));
    AttributeUpdate.requireNoneMissing("non-secret keys",
        DroppedKeys.between(request.secretKeys(), old.nonSecretKeys()));
  }

  private static List<String> writeSettings(SpikeClient client, WriteMetadataRequest settings) throws CommandException {
    try {
      return client.writeMetadata(settings).warnings();
    } catch (SpikeException e) {
      throw OwnerAdvice.addTo(CallErrors.of(e, /* write= */ true), e, "Changing metadata");
    }
  }

  /** Settings and attributes take one request each. Returns the warnings. */
  private static List<String> write(SpikeClient client, WriteMetadataRequest settings, AttributeUpdate attributes)
      throws CommandException {
    if (settings.isEmpty()) {
      attributes.write();
      return List.of();
    }
    attributes.check();
    List<String> warnings;
    try {
      warnings = client.writeMetadata(settings).warnings();
    } catch (SpikeException e) {
      throw OwnerAdvice.addTo(FolderOperations.writeError(e, settings.path(),
          e.outcomeUnknown() ? "Run the command again." : "Nothing was changed."), e, "Changing metadata");
    }
    try {
      attributes.write();
    } catch (CommandException e) {
      throw e.withDetail("The version settings and custom metadata were updated.");
    }
    return warnings;
  }

  private static @Nullable Boolean casRequired(ParsedArguments parsed) throws CommandException {
    if (!parsed.has(CAS_REQUIRED))
      return null;
    String text = parsed.value(CAS_REQUIRED, "");
    if (!text.equals("true") && !text.equals("false"))
      throw CommandException.usage(CAS_REQUIRED + " must be true or false, not '" + text + "'.");
    return text.equals("true");
  }

  /** Converts days, which the API's durations do not have. */
  private static @Nullable String lifetime(ParsedArguments parsed) {
    if (!parsed.has(DELETE_VERSION_AFTER))
      return null;
    return Durations.daysToHours(parsed.value(DELETE_VERSION_AFTER, ""));
  }
}
