package io.spike.cli.run;

import io.spike.api.OfflineCopyRequest;
import io.spike.api.text.GoDuration;
import io.spike.cli.command.Console;
import io.spike.cli.command.Durations;
import io.spike.cli.io.PrivateFiles;
import io.spike.cli.line.Command;
import io.spike.cli.line.CommandException;
import io.spike.cli.line.Flag;
import io.spike.cli.line.ParsedArguments;
import io.spike.client.SpikeClient;
import java.io.IOException;
import java.io.InputStream;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.Arrays;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** The encrypted file from which a program starts while no node can answer. */
final class OfflineCopy {

  static final String FILE = "--offline-file";
  static final String KEY = "--offline-key";
  static final String MAX_AGE = "--offline-max-age";

  private static final String CREDENTIAL = "spike-offline-key";
  private static final int MIN_KEY_BYTES = 32;
  private static final int MAX_KEY_BYTES = 4096;
  /** A clock that is further behind the copy has been reset, and says nothing about its age. */
  private static final Duration CLOCK_TOLERANCE = Duration.ofMinutes(1);

  private final Path file;
  private final byte[] key;
  private final Duration maxAge;
  private final String sources;
  private final Console console;

  private OfflineCopy(Path file, byte[] key, Duration maxAge, String sources, Console console) {
    this.file = file;
    this.key = key;
    this.maxAge = maxAge;
    this.sources = sources;
    this.console = console;
  }

  static Command addTo(Command command) {
    return command
        .with(
            Flag.value("FILE", "keep the values in this encrypted file, and start from it if no node can answer", FILE))
        .with(Flag.value("FILE", "its key, of at least " + MIN_KEY_BYTES
            + " random bytes (default: the systemd credential " + CREDENTIAL + ")", KEY))
        .with(Flag.value("TIME", "how long the file is used after it was saved, at most 30d", MAX_AGE)
            .withDefault("7d"));
  }

  /** Null if the flags ask for none. Checks now what would otherwise fail only during an outage. */
  static @Nullable OfflineCopy of(ParsedArguments parsed, Selection selection, Console console)
      throws CommandException {
    parsed.rejectDependentsWithout(FILE, KEY, MAX_AGE);
    if (!parsed.has(FILE))
      return null;
    Duration maxAge = parseMaxAge(parsed.value(MAX_AGE, ""));
    Path file = console.directory().resolve(parsed.value(FILE, "")).toAbsolutePath();
    if (!Files.isDirectory(file.resolveSibling(".")) || !Files.isWritable(file.resolveSibling(".")))
      throw CommandException.usage(FILE + ": " + file.getParent() + " is not a writable directory.");
    if (Files.exists(file, LinkOption.NOFOLLOW_LINKS) && !isCopy(file))
      throw CommandException.usage(FILE + ": " + file
          + " exists, and is not an offline copy that you can read; remove it, or name another file.");
    return new OfflineCopy(file, readKey(parsed, console), maxAge, selection.describeSources(), console);
  }

  private static Duration parseMaxAge(String text) throws CommandException {
    try {
      Duration maxAge = GoDuration.parse(Durations.daysToHours(text), OfflineCopyRequest.MAX_AGE);
      if (maxAge.toSeconds() >= 1)
        return maxAge;
    } catch (IllegalArgumentException _) {
      // Its message has the limit in hours.
    }
    throw CommandException.usage(MAX_AGE + " takes a duration from 1s to 30d, such as 12h or 7d.");
  }

  private static boolean isCopy(Path file) {
    if (!Files.isRegularFile(file, LinkOption.NOFOLLOW_LINKS))
      return false;
    try (InputStream in = Files.newInputStream(file)) {
      return Arrays.equals(in.readNBytes(OfflineFormat.HEADER.length), OfflineFormat.HEADER);
    } catch (IOException _) {
      return false;
    }
  }

  private static byte[] readKey(ParsedArguments parsed, Console console) throws CommandException {
    String credentials = console.variable("CREDENTIALS_DIRECTORY");
    if (!parsed.has(KEY) && credentials.isEmpty())
      throw CommandException
          .usage(FILE + " needs a key: add " + KEY + " FILE, or give the service the credential " + CREDENTIAL + ".");
    Path file = parsed.has(KEY) ? console.directory().resolve(parsed.value(KEY, "")) : Path.of(credentials, CREDENTIAL);
    // Errors omit a name from the flag, where someone may have put the key itself.
    String subject = parsed.has(KEY) ? "the file of " + KEY : "the credential " + CREDENTIAL;
    String advice = "; create a key with '(umask 077; head -c 32 /dev/urandom > FILE)'.";
    try (InputStream in = Files.newInputStream(file)) {
      byte[] key = in.readNBytes(MAX_KEY_BYTES + 1);
      if (key.length < MIN_KEY_BYTES || key.length > MAX_KEY_BYTES)
        throw CommandException
            .usage(subject + " must have " + MIN_KEY_BYTES + " to " + MAX_KEY_BYTES + " bytes" + advice);
      return key;
    } catch (IOException e) {
      throw CommandException
          .usage(subject + (e instanceof NoSuchFileException ? " does not exist" + advice : " cannot be read."));
    }
  }

  /** The cluster records the copy, and shortens its lifetime to that of the secrets and of the caller's access. */
  void save(Snapshot snapshot, SpikeClient client) throws IOException, GeneralSecurityException {
    Instant now = Instant.now();
    Duration lifetime = client.changes().keepOffline(snapshot.positions(), maxAge);
    PrivateFiles.write(file, OfflineFormat.encrypt(
        new OfflineFormat.Content(now, now.plus(lifetime), sources, addressesOf(client), snapshot.values()), key));
  }

  private static List<String> addressesOf(SpikeClient client) {
    return client.addresses().stream().map(URI::toString).toList();
  }

  /** @param outage is thrown, with the reason, if the copy cannot be used */
  Snapshot load(SpikeClient client, CommandException outage) throws CommandException {
    OfflineFormat.Content content = read();
    String obstacle = content == null
        ? Files.exists(file) ? "is damaged, or was saved with another key" : "does not exist"
        : findObstacle(content, client);
    if (content == null || obstacle != null) {
      deleteIfExpired();
      throw outage.withDetail("The offline copy " + file + " " + obstacle + ".");
    }
    console.notice("no node can answer, so the offline copy of " + content.savedAt().truncatedTo(ChronoUnit.SECONDS)
        + " is used: " + outage.getMessage());
    return new Snapshot(content.values(), Map.of(), Map.of());
  }

  private @Nullable String findObstacle(OfflineFormat.Content content, SpikeClient client) {
    if (hasExpired(content))
      return "expired at " + endOf(content).truncatedTo(ChronoUnit.SECONDS);
    if (Instant.now().plus(CLOCK_TOLERANCE).isBefore(content.savedAt()))
      return "was saved in this machine's future; set the clock";
    if (!content.sources().equals(sources))
      return "was saved for other secrets or keys";
    return Collections.disjoint(content.addresses(), addressesOf(client))
        ? "was saved for the cluster at " + String.join(", ", content.addresses())
        : null;
  }

  private Instant endOf(OfflineFormat.Content content) {
    return Collections.min(List.of(content.validUntil(), content.savedAt().plus(maxAge)));
  }

  private boolean hasExpired(OfflineFormat.Content content) {
    return !Instant.now().isBefore(endOf(content));
  }

  private OfflineFormat.@Nullable Content read() {
    try {
      return OfflineFormat.decrypt(Files.readAllBytes(file), key);
    } catch (IOException | GeneralSecurityException _) {
      return null;
    }
  }

  void deleteIfExpired() {
    OfflineFormat.Content content = read();
    if (content != null && hasExpired(content))
      delete();
  }

  /** For a snapshot that could not be saved: the copy must not bring replaced values back. */
  void deleteUnlessEqual(Snapshot snapshot) {
    OfflineFormat.Content content = read();
    if (content == null || !content.values().equals(snapshot.values()) || hasExpired(content))
      delete();
  }

  void delete() {
    try {
      if (!isCopy(file))
        return;
      PrivateFiles.deleteDurably(file);
      console.notice("deleted the offline copy " + file);
    } catch (IOException e) {
      console.notice("cannot delete the offline copy " + file + "; delete it yourself: " + e.getMessage());
    }
  }
}
