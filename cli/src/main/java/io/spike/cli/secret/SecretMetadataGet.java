package io.spike.cli.secret;

import io.spike.api.AsOf;
import io.spike.api.Limits;
import io.spike.api.Renewal;
import io.spike.api.SecretAttributes;
import io.spike.api.SecretDetails;
import io.spike.api.SecretDetails.State;
import io.spike.api.SecretDetails.Version;
import io.spike.api.SecretMetadataAnswer;
import io.spike.api.text.Printable;
import io.spike.api.wire.GoTime;
import io.spike.cli.command.ClusterVerb;
import io.spike.cli.command.Console;
import io.spike.cli.command.ReadArguments;
import io.spike.cli.command.VersionArgument;
import io.spike.cli.line.Command;
import io.spike.cli.line.CommandException;
import io.spike.cli.line.ExitCode;
import io.spike.cli.line.ParsedArguments;
import io.spike.cli.output.Fields;
import io.spike.cli.output.Format;
import io.spike.cli.output.Renderer;
import io.spike.client.CallOptions;
import java.io.PrintStream;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * The {@code spike secret metadata get} command: shows a secret's attributes and versions without its values. The
 * fields that the Go implementation of SPIKE prints come first.
 */
public final class SecretMetadataGet extends ClusterVerb {

  private static final String SEPARATOR_LINE = "-".repeat(50) + "\n";
  private static final String EXPIRED = "expired";

  public SecretMetadataGet() {
    super(/* write= */ false);
  }

  @Override
  protected Command declareCommand() {
    return ReadArguments.addTo(Format.addTo(VersionArgument.addTo(
        Command.named("get", "<path>",
            "Show a secret's attributes, versions, timestamps, writers and key names, without values.",
            "Also works for a deleted secret, and shows which versions can be undeleted. With -v, fails if that\n"
                + "version does not exist."))));
  }

  @Override
  protected CallOptions options(ParsedArguments parsed, CallOptions common) throws CommandException {
    return ReadArguments.applyTo(parsed, common);
  }

  @Override
  protected Call prepareCall(ParsedArguments parsed, Console console) throws CommandException {
    String path = SecretArguments.path(parsed.arguments(1, 1).getFirst());
    Format format = Format.of(parsed);
    long version = VersionArgument.of(parsed);
    return client -> {
      SecretDetails details = client.details(path);
      Set<Long> knownVersions = details.versions().stream().map(Version::number).collect(Collectors.toSet());
      long oldestVersion = details.versions().reversed().stream().filter(one -> one.state() == State.LIVE)
          .mapToLong(Version::number).findFirst().orElse(0);
      boolean truncated = knownVersions.size() == Limits.MAX_VERSIONS_DESCRIBED;
      if (truncated && details.currentVersion() != 0) {
        // This call has fewer details but covers all versions. It fails if no version is live.
        SecretMetadataAnswer all = client.metadata(path, 0);
        knownVersions.addAll(all.versions().keySet());
        oldestVersion = all.metadata().oldestVersion();
      }
      if (version != 0 && !knownVersions.contains(version))
        throw new CommandException(ExitCode.NOT_FOUND, "Resource not found.");
      if (truncated)
        console.notice("showing only the newest " + Limits.MAX_VERSIONS_DESCRIBED + " versions");
      print(console.out(), format, details, oldestVersion, time(client.options().asOf()));
      return ExitCode.OK;
    };
  }

  /** The time at which to evaluate the validity period; null for a log position, whose time the response does not include. */
  private static @Nullable Instant time(@Nullable AsOf asOf) {
    return asOf == null ? Instant.now() : asOf instanceof AsOf.When(Instant time) ? time : null;
  }

  private static void print(PrintStream out, Format format, SecretDetails details, long oldestVersion,
      @Nullable Instant now) {
    List<Version> versions = details.versions().reversed();
    // Go's YAML package lowercases field names.
    Fields yaml = document(details, oldestVersion, name -> name.toLowerCase(Locale.ROOT));
    new Renderer(out, format).print(document(details, oldestVersion, name -> name), yaml,
        () -> printText(out, details, versions, oldestVersion, now));
  }

  private static Fields document(SecretDetails details, long oldestVersion, UnaryOperator<String> naming) {
    Map<Long, Fields> versions = new LinkedHashMap<>();
    for (Version version : details.versions().reversed()) {
      Fields fields = new Fields(naming).add("createdTime", version.createdTime()).add("version", version.number())
          .add("deletedTime", version.endedTime()).add("state", version.state().wire())
          .add("restorable", version.restorable()).add("writtenBy", version.writtenBy()).add("keys", version.keys());
      if (version.expiryTime() != null)
        fields.add("expiryTime", version.expiryTime());
      versions.put(version.number(), fields);
    }
    Fields metadata = new Fields(naming).add("currentVersion", details.currentVersion())
        .add("oldestVersion", oldestVersion)
        .add("createdTime", details.createdTime()).add("updatedTime", details.updatedTime())
        .add("maxVersions", details.maxVersions())
        .add("readTime", details.readTime());
    if (details.casRequired())
      metadata.add("casRequired", true);
    if (!details.nonSecretKeys().isEmpty())
      metadata.add("nonSecretKeys", details.nonSecretKeys());
    if (!details.deleteVersionAfter().isEmpty())
      metadata.add("deleteVersionAfter", details.deleteVersionAfter());
    if (!details.customMetadata().isEmpty())
      metadata.add("customMetadata", details.customMetadata());
    if (details.attributes() != null)
      addAttributes(metadata, details.attributes());
    addRenewal(metadata, details.renewal());
    return new Fields().add("versions", versions).add("metadata", metadata);
  }

  static Fields addAttributes(Fields fields, SecretAttributes attributes) {
    fields.add("type", attributes.type().wire());
    if (!attributes.spiffeId().isEmpty())
      fields.add("spiffeId", attributes.spiffeId());
    return fields.add("labels", attributes.labels()).add("annotations", attributes.annotations())
        .add("notBefore", attributes.notBefore()).add("expirationDate", attributes.expirationDate());
  }

  static Fields addRenewal(Fields fields, @Nullable Renewal renewal) {
    return renewal == null
        ? fields
        : fields.add("renewBy", renewal.renewBy()).add("fromCertificate", renewal.fromCertificate()).add("dueTime",
            renewal.dueTime());
  }

  private static void printText(PrintStream out, SecretDetails details, List<Version> versions, long oldestVersion,
      @Nullable Instant now) {
    out.print("\nMetadata:\n" + SEPARATOR_LINE);
    out.print("Current Version : " + details.currentVersion() + "\n");
    out.print("Oldest Version  : " + oldestVersion + "\n");
    out.print("Created Time    : " + formatTime(details.createdTime()) + "\n");
    out.print("Last Updated    : " + formatTime(details.updatedTime()) + "\n");
    out.print("Max Versions    : " + details.maxVersions() + "\n");
    if (details.casRequired())
      out.print("CAS Required    : true\n");
    if (!details.nonSecretKeys().isEmpty())
      out.print("Non-secret Keys : " + String.join(", ", details.nonSecretKeys()) + "\n");
    if (!details.deleteVersionAfter().isEmpty())
      out.print("Version Lifetime: " + details.deleteVersionAfter() + "\n");
    SecretAttributes attributes = Objects.requireNonNullElse(details.attributes(), SecretAttributes.NONE);
    if (details.attributes() != null)
      out.print("Type            : " + attributes.type().wire() + "\n");
    if (!attributes.spiffeId().isEmpty())
      out.print("SPIFFE ID       : " + attributes.spiffeId() + "\n");
    printTime(out, "Not Before      : ", attributes.notBefore());
    printTime(out, "Expiration Date : ", attributes.expirationDate());
    Renewal renewal = details.renewal();
    if (renewal != null && renewal.renewBy() != null)
      out.print("Renew By        : " + formatTime(renewal.renewBy())
          + (renewal.fromCertificate() ? ", from a certificate" : "")
          + (now != null && renewal.isDue(now) ? " (" + SecretSearch.dueState(renewal, now) + ")" : "") + "\n");
    printTime(out, "Last Read       : ", details.readTime());
    out.print(SEPARATOR_LINE);
    printEntries(out, "Labels", attributes.labels());
    printEntries(out, "Annotations", attributes.annotations());
    printEntries(out, "Custom Metadata", details.customMetadata());
    if (versions.isEmpty())
      return;
    out.print("\nSecret Versions:\n" + SEPARATOR_LINE);
    for (Version version : versions) {
      out.print("Version " + version.number() + ":\n");
      out.print("  Created: " + formatTime(version.createdTime()) + "\n");
      Instant endedAt = version.endedTime();
      Instant expiry = version.expiryTime();
      Instant date = attributes.expirationDate();
      if (endedAt == null && date != null && (expiry == null || date.isBefore(expiry)))
        expiry = date;
      String state = state(version, attributes, now);
      if (endedAt != null)
        out.print((endedAt.equals(expiry) ? "  Expired: " : "  Deleted: ") + formatTime(endedAt) + "\n");
      else if (expiry != null)
        out.print((state.equals(EXPIRED) ? "  Expired: " : "  Expires: ") + formatTime(expiry) + "\n");
      out.print("  State:   " + state
          + (version.restorable() ? ", undelete -v " + version.number() + " restores it" : "") + "\n");
      if (!version.writtenBy().isEmpty())
        out.print("  Writer:  " + version.writtenBy() + "\n");
      if (!version.keys().isEmpty())
        out.print("  Keys:    " + String.join(", ", version.keys()) + "\n");
      out.print(SEPARATOR_LINE);
    }
  }

  /** The API reports a version as live whatever the secret's validity period is. */
  private static String state(Version version, SecretAttributes attributes, @Nullable Instant now) {
    if (version.state() != State.LIVE || now == null || attributes.isValid(now))
      return version.state().wire();
    return attributes.isExpired(now) ? EXPIRED : "not yet valid";
  }

  private static void printTime(PrintStream out, String label, @Nullable Instant time) {
    if (time != null)
      out.print(label + formatTime(time) + "\n");
  }

  private static void printEntries(PrintStream out, String title, Map<String, String> entries) {
    if (entries.isEmpty())
      return;
    out.print("\n" + title + ":\n" + SEPARATOR_LINE);
    entries.forEach((key, value) -> out.print(Printable.line(key + ": " + value) + "\n"));
    out.print(SEPARATOR_LINE);
  }

  /** Go's {@code 2006-01-02 15:04:05 MST}, in UTC. */
  private static String formatTime(Instant time) {
    return GoTime.format(time.truncatedTo(ChronoUnit.SECONDS)).replace('T', ' ').replace("Z", " UTC");
  }
}
