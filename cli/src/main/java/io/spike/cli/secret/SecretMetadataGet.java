package io.spike.cli.secret;

import io.spike.api.Limits;
import io.spike.api.Printable;
import io.spike.api.SecretDetails;
import io.spike.api.SecretDetails.State;
import io.spike.api.SecretDetails.Version;
import io.spike.api.SecretMetadataAnswer;
import io.spike.api.wire.GoTime;
import io.spike.api.wire.JsonText;
import io.spike.cli.ClusterVerb;
import io.spike.cli.CommandException;
import io.spike.cli.Console;
import io.spike.cli.ExitCode;
import io.spike.cli.Format;
import io.spike.cli.ReadArguments;
import io.spike.cli.VersionArgument;
import io.spike.cli.YamlText;
import io.spike.cli.line.Command;
import io.spike.cli.line.Parsed;
import io.spike.client.CallOptions;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** {@code spike secret metadata get}: SPIKE's fields first, then what it does not tell. */
public final class SecretMetadataGet extends ClusterVerb {

  private static final int INDENT = 2;
  private static final String RULE = "-".repeat(50) + "\n";

  /** Reads. */
  public SecretMetadataGet() {
    super(false);
  }

  @Override
  protected Command declare() {
    return ReadArguments.addTo(Format.addTo(VersionArgument.addTo(
        Command.named("get", "<path>", "Gets versions, times, writers and keys of a secret, never its values.",
            "Also of one that is deleted: it says what can come back. With -v that version must be on record."))));
  }

  @Override
  protected CallOptions options(Parsed parsed, CallOptions common) throws CommandException {
    return ReadArguments.of(parsed, common);
  }

  @Override
  protected Call prepare(Parsed parsed, Console console) throws CommandException {
    String path = SecretArguments.path(parsed.arguments(1, 1).getFirst());
    Format format = Format.of(parsed);
    long version = VersionArgument.of(parsed);
    return client -> {
      SecretDetails details = client.details(path);
      Set<Long> known = details.versions().stream().map(Version::number).collect(Collectors.toSet());
      long oldest = details.versions().reversed().stream().filter(one -> one.state() == State.LIVE)
          .mapToLong(Version::number).findFirst().orElse(0);
      boolean newestAlone = known.size() == Limits.MAX_VERSIONS_DESCRIBED;
      if (newestAlone && details.currentVersion() != 0) {
        // Says less of each version, but has all; there is no such answer where none is live.
        SecretMetadataAnswer all = client.metadata(path, 0);
        known.addAll(all.versions().keySet());
        oldest = all.metadata().oldestVersion();
      }
      if (version != 0 && !known.contains(version))
        throw new CommandException(ExitCode.NOT_FOUND, "Resource not found.");
      if (newestAlone)
        console.notice("these are the newest " + Limits.MAX_VERSIONS_DESCRIBED + " versions");
      print(console.out(), format, details, oldest);
      return ExitCode.OK;
    };
  }

  private static void print(PrintStream out, Format format, SecretDetails details, long oldest) {
    List<Version> versions = details.versions().reversed();
    switch (format) {
      case HUMAN -> printText(out, details, versions, oldest);
      case JSON -> {
        byte[] json = JsonText.indented(json(details, versions, oldest).getBytes(StandardCharsets.UTF_8), INDENT);
        out.write(json, 0, json.length);
        out.write('\n');
      }
      case YAML -> printYaml(out, details, versions, oldest);
    }
  }

  private static void printText(PrintStream out, SecretDetails details, List<Version> versions, long oldest) {
    out.print("\nMetadata:\n" + RULE);
    out.print("Current Version : " + details.currentVersion() + "\n");
    out.print("Oldest Version  : " + oldest + "\n");
    out.print("Created Time    : " + seconds(details.createdTime()) + "\n");
    out.print("Last Updated    : " + seconds(details.updatedTime()) + "\n");
    out.print("Max Versions    : " + details.maxVersions() + "\n");
    if (details.casRequired())
      out.print("CAS Required    : true\n");
    if (!details.deleteVersionAfter().isEmpty())
      out.print("Version Lifetime: " + details.deleteVersionAfter() + "\n");
    Instant read = details.readTime();
    out.print((read == null ? "" : "Last Read       : " + seconds(read) + "\n") + RULE);
    if (!details.customMetadata().isEmpty()) {
      out.print("\nCustom Metadata:\n" + RULE);
      details.customMetadata().forEach((key, value) -> out.print(Printable.line(key + ": " + value) + "\n"));
      out.print(RULE);
    }
    if (versions.isEmpty())
      return;
    out.print("\nSecret Versions:\n" + RULE);
    for (Version version : versions) {
      out.print("Version " + version.number() + ":\n");
      out.print("  Created: " + seconds(version.createdTime()) + "\n");
      Instant ended = version.endedTime();
      Instant expiry = version.expiryTime();
      if (ended != null)
        out.print((ended.equals(expiry) ? "  Expired: " : "  Deleted: ") + seconds(ended) + "\n");
      else if (expiry != null)
        out.print("  Expires: " + seconds(expiry) + "\n");
      out.print("  State:   " + version.state().wire()
          + (version.restorable() ? ", undelete -v " + version.number() + " brings it back" : "") + "\n");
      if (!version.writtenBy().isEmpty())
        out.print("  Writer:  " + version.writtenBy() + "\n");
      if (!version.keys().isEmpty())
        out.print("  Keys:    " + String.join(", ", version.keys()) + "\n");
      out.print(RULE);
    }
  }

  /** Go's {@code 2006-01-02 15:04:05 MST}, in UTC. */
  private static String seconds(Instant time) {
    return GoTime.format(time.truncatedTo(ChronoUnit.SECONDS)).replace('T', ' ').replace("Z", " UTC");
  }

  private static String json(SecretDetails details, List<Version> versions, long oldest) {
    return versions.stream().map(SecretMetadataGet::json).collect(Collectors.joining(",", "{\"versions\":{", "}"))
        + ",\"metadata\":{\"currentVersion\":" + details.currentVersion() + ",\"oldestVersion\":" + oldest
        + ",\"createdTime\":\"" + GoTime.format(details.createdTime()) + "\",\"updatedTime\":\""
        + GoTime.format(details.updatedTime()) + "\",\"maxVersions\":" + details.maxVersions() + ",\"readTime\":"
        + timeOrNull(details.readTime()) + settingsJson(details) + "}}";
  }

  private static String settingsJson(SecretDetails details) {
    String custom = details.customMetadata().entrySet().stream()
        .map(entry -> text(JsonText.string(entry.getKey())) + ":" + text(JsonText.string(entry.getValue())))
        .collect(Collectors.joining(","));
    return (details.casRequired() ? ",\"casRequired\":true" : "")
        + (details.deleteVersionAfter().isEmpty()
            ? ""
            : ",\"deleteVersionAfter\":" + text(JsonText.string(details.deleteVersionAfter())))
        + (custom.isEmpty() ? "" : ",\"customMetadata\":{" + custom + "}");
  }

  private static String timeOrNull(@Nullable Instant time) {
    return time == null ? "null" : "\"" + GoTime.format(time) + "\"";
  }

  private static String json(Version version) {
    return "\"" + version.number() + "\":{\"createdTime\":\"" + GoTime.format(version.createdTime()) + "\",\"version\":"
        + version.number() + ",\"deletedTime\":" + timeOrNull(version.endedTime())
        + ",\"state\":\"" + version.state().wire() + "\",\"restorable\":" + version.restorable() + ",\"writtenBy\":"
        + text(JsonText.string(version.writtenBy())) + ",\"keys\":" + text(JsonText.strings(version.keys()))
        + (version.expiryTime() == null ? "" : ",\"expiryTime\":" + timeOrNull(version.expiryTime())) + "}";
  }

  private static String text(byte[] json) {
    return new String(json, StandardCharsets.UTF_8);
  }

  /** Go's YAML package lowers the fields' names. */
  private static void printYaml(PrintStream out, SecretDetails details, List<Version> versions, long oldest) {
    out.print(versions.isEmpty() ? "versions: {}\n" : "versions:\n");
    for (Version version : versions) {
      Instant ended = version.endedTime();
      out.print("    " + version.number() + ":\n");
      out.print("        createdtime: " + GoTime.format(version.createdTime()) + "\n");
      out.print("        version: " + version.number() + "\n");
      out.print("        deletedtime: " + (ended == null ? "null" : GoTime.format(ended)) + "\n");
      out.print("        state: " + version.state().wire() + "\n");
      out.print("        restorable: " + version.restorable() + "\n");
      out.print("        writtenby: " + YamlText.document(version.writtenBy()));
      out.print(version.keys().isEmpty() ? "        keys: []\n" : "        keys:\n");
      version.keys().forEach(key -> out.print("            - " + YamlText.document(key)));
      Instant expiry = version.expiryTime();
      if (expiry != null)
        out.print("        expirytime: " + GoTime.format(expiry) + "\n");
    }
    out.print("metadata:\n");
    out.print("    currentversion: " + details.currentVersion() + "\n");
    out.print("    oldestversion: " + oldest + "\n");
    out.print("    createdtime: " + GoTime.format(details.createdTime()) + "\n");
    out.print("    updatedtime: " + GoTime.format(details.updatedTime()) + "\n");
    out.print("    maxversions: " + details.maxVersions() + "\n");
    Instant read = details.readTime();
    out.print("    readtime: " + (read == null ? "null" : GoTime.format(read)) + "\n");
    if (details.casRequired())
      out.print("    casrequired: true\n");
    if (!details.deleteVersionAfter().isEmpty())
      out.print("    deleteversionafter: " + YamlText.document(details.deleteVersionAfter()));
    if (!details.customMetadata().isEmpty())
      out.print(YamlText.nested(Map.of("custommetadata", details.customMetadata())).indent(4));
  }
}
