package io.spike.cli.audit;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.spike.cli.command.Console;
import io.spike.cli.connection.ExternalHttp;
import io.spike.cli.line.Command;
import io.spike.cli.line.CommandException;
import io.spike.cli.line.ExitCode;
import io.spike.cli.line.Flag;
import io.spike.cli.line.ParsedArguments;
import io.spike.client.SpikeClient;
import io.spike.client.audit.TreeHead;
import io.spike.client.audit.UnprovenException;
import io.spike.client.audit.Witness;
import io.spike.identity.ExternalTls;
import java.io.IOException;
import java.io.InputStream;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.time.Duration;
import java.util.Base64;
import java.util.Objects;
import java.util.function.BiFunction;
import java.util.function.Function;
import java.util.function.Supplier;
import javax.net.ssl.SSLContext;
import org.jspecify.annotations.Nullable;

/**
 * Gets checkpoints (the log's signed size and Merkle root) cosigned by a witness: an external C2SP tlog-witness server
 * that signs only if the log has not been rewritten since it last signed. The witness's signature is verified, so the
 * transport need not be trusted.
 */
final class WitnessCosigner {

  private static final String WITNESS = "--witness";
  private static final String CA = "--witness-ca";
  private static final Duration TIMEOUT = Duration.ofSeconds(30);
  /** Other clients may get newer checkpoints cosigned meanwhile. */
  private static final int ATTEMPTS = 10;
  private static final Duration RETRY_DELAY = Duration.ofMillis(200);
  private static final int MAX_RESPONSE_BYTES = 1 << 16;
  private static final int OK = 200;
  private static final int SIZE_MISMATCH = 409;
  private static final int INVALID_PROOF = 422;

  static final WitnessCosigner NONE = new WitnessCosigner(null, null, null);

  private final @Nullable URI witnessUrl;
  private final @Nullable Witness witnessKey;
  private final HttpClient.@Nullable Builder builder;

  private WitnessCosigner(@Nullable URI witnessUrl, @Nullable Witness witnessKey,
      HttpClient.@Nullable Builder builder) {
    this.builder = builder;
    this.witnessUrl = witnessUrl;
    this.witnessKey = witnessKey;
  }

  static Command addTo(Command command) {
    return ProofFiles.withWitnessKey(command.with(
        Flag.value("URL", "ask this witness, an external C2SP tlog-witness server, to cosign the log's checkpoint",
            WITNESS))
        .with(Flag.value("FILE", "CA certificates (PEM) for the witness (default: the system trust store)", CA)));
  }

  /** Parses the witness flags; {@link #NONE} if they are absent. */
  static WitnessCosigner of(ParsedArguments parsed, Console console) throws CommandException {
    String url = parsed.value(WITNESS, "");
    Witness witnessKey = ProofFiles.witness(parsed);
    if (url.isEmpty() != (witnessKey == null))
      throw CommandException.usage(WITNESS + " and " + ProofFiles.WITNESS_KEY + " must be used together.");
    if (parsed.has(CA) && !url.startsWith("https://"))
      throw CommandException.usage(CA + " requires " + WITNESS + " with an https:// URL.");
    if (url.isEmpty())
      return NONE;
    try {
      URI uri = URI.create(url.endsWith("/") ? url : url + "/");
      if (uri.getHost() != null && ("https".equals(uri.getScheme()) || "http".equals(uri.getScheme())))
        return new WitnessCosigner(uri, witnessKey, uri.getScheme().equals("https")
            ? ExternalHttp.clientFor(uri, console).sslContext(tls(parsed, console))
            : HttpClient.newBuilder());
    } catch (IllegalArgumentException _) {
      // Reported below.
    }
    throw CommandException.usage(WITNESS + ": '" + url + "' is not an https:// URL.");
  }

  private static SSLContext tls(ParsedArguments parsed, Console console) throws CommandException {
    try {
      return ExternalTls.context(parsed.has(CA) ? console.directory().resolve(parsed.value(CA, "")) : null, null,
          console.environment());
    } catch (IOException e) {
      throw CommandException.usage(CA + ": " + e.getMessage() + ".");
    }
  }

  /**
   * Fetches a response and gets its checkpoint cosigned.
   *
   * @param fetchLatest calls the cluster; repeated if the witness has seen a newer checkpoint
   * @param checkpointOf extracts the checkpoint from a response
   * @param withCheckpoint replaces the checkpoint in a response
   */
  <T> T cosign(SpikeClient client, Supplier<T> fetchLatest, Function<T, String> checkpointOf,
      BiFunction<T, String, T> withCheckpoint)
      throws CommandException {
    if (witnessUrl == null || witnessKey == null || builder == null)
      return fetchLatest.get();
    try (HttpClient http = builder.connectTimeout(TIMEOUT).build()) {
      long witnessSize = 0;
      T result = fetchLatest.get();
      for (int i = 0; i < ATTEMPTS; i++) {
        String checkpoint = checkpointOf.apply(result);
        long size = treeSize(checkpoint);
        if (witnessSize > size) {
          // It may have come from a node that lags.
          pause();
          result = fetchLatest.get();
          continue;
        }
        Reply reply = send(http, witnessUrl.resolve("add-checkpoint"),
            requestBody(client, witnessSize, size, checkpoint));
        if (reply.status == OK)
          return withCheckpoint.apply(result, addVerifiedSignatures(checkpoint, reply.text, witnessKey));
        witnessSize = parseWitnessSize(reply, witnessSize, size);
      }
      throw new CommandException(ExitCode.VERIFICATION_FAILED,
          "Cosigning failed: the witness " + witnessKey.name() + " has signed a checkpoint of " + witnessSize
              + " entries, but the cluster's latest has " + treeSize(checkpointOf.apply(result))
              + ": the log was truncated.");
    }
  }

  private static void pause() throws CommandException {
    try {
      Thread.sleep(RETRY_DELAY);
    } catch (InterruptedException _) {
      throw interrupted();
    }
  }

  private static CommandException interrupted() {
    Thread.currentThread().interrupt();
    return new CommandException(ExitCode.UNAVAILABLE, "Interrupted.");
  }

  /** The tree size that the witness last cosigned, for the next attempt. */
  private long parseWitnessSize(Reply reply, long sentSize, long size) throws CommandException {
    String name = Objects.requireNonNull(witnessKey).name();
    if (reply.status == INVALID_PROOF
        || reply.status == SIZE_MISMATCH && reply.text.equals(sentSize + "\n") && sentSize > 0)
      throw new CommandException(ExitCode.VERIFICATION_FAILED, "Cosigning failed: the checkpoint of " + size
          + " entries is inconsistent with one that the witness " + name + " signed earlier.");
    if (reply.status != SIZE_MISMATCH || !reply.text.matches("(0|[1-9][0-9]{0,17})\n"))
      throw new CommandException(ExitCode.UNAVAILABLE,
          "The witness " + name + " refused to sign: HTTP status "
              + reply.status
              + (reply.status == 403 || reply.status == 404
                  ? ". Check that it is configured with the key from 'spike audit key'; a restore changes the log's name (origin)."
                  : "."));
    return Long.parseLong(reply.text.strip());
  }

  private static long treeSize(String checkpoint) throws CommandException {
    if (!TreeHead.isWritten(checkpoint))
      throw new CommandException(ExitCode.VERIFICATION_FAILED,
          "Verification failed: the cluster's response has no signed checkpoint.");
    return Long.parseLong(checkpoint.lines().skip(1).findFirst().orElseThrow());
  }

  private static String requestBody(SpikeClient client, long witnessSize, long size, String checkpoint) {
    StringBuilder out = new StringBuilder("old " + witnessSize + "\n");
    if (witnessSize > 0 && witnessSize < size)
      client.consistency(witnessSize, size).consistency()
          .forEach(hash -> out.append(Base64.getEncoder().encodeToString(hash)).append('\n'));
    return out.append('\n').append(checkpoint).toString();
  }

  private record Reply(int status, String text) {}

  private static Reply send(HttpClient http, URI to, String request) throws CommandException {
    try {
      HttpResponse<InputStream> response = http.send(
          HttpRequest.newBuilder(to).timeout(TIMEOUT).POST(HttpRequest.BodyPublishers.ofString(request)).build(),
          HttpResponse.BodyHandlers.ofInputStream());
      try (InputStream body = response.body()) {
        return new Reply(response.statusCode(), new String(body.readNBytes(MAX_RESPONSE_BYTES), UTF_8));
      }
    } catch (IOException e) {
      throw new CommandException(ExitCode.UNAVAILABLE, "The witness at " + to + " did not respond: "
          + Objects.requireNonNullElse(e.getMessage(), "cannot connect") + ".");
    } catch (InterruptedException _) {
      throw interrupted();
    }
  }

  /** The checkpoint with this witness's signature lines; it may have several keys. */
  private static String addVerifiedSignatures(String checkpoint, String lines, Witness witnessKey)
      throws CommandException {
    try {
      String signed = checkpoint + witnessKey.linesOf(lines);
      witnessKey.signed(signed);
      return signed;
    } catch (UnprovenException e) {
      throw new CommandException(ExitCode.VERIFICATION_FAILED, "Cosigning failed: " + e.getMessage() + ".");
    }
  }
}
