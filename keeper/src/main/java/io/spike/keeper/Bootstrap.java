package io.spike.keeper;

import io.spike.api.Backoff;
import io.spike.identity.Roles;
import io.spike.identity.SvidSource;
import io.spike.keeper.BootstrapException.Kind;
import io.spike.keeper.NexusProbe.Health;
import io.spike.keeper.NexusProbe.VerifyResult;
import io.spike.store.crypto.Crypto;
import io.spike.store.crypto.SecretBytes;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.security.SecureRandom;
import java.time.Duration;
import java.util.Arrays;
import java.util.HexFormat;
import java.util.List;
import java.util.function.Consumer;

/**
 * Implements {@code spike bootstrap}, run once per cluster: generates the root key, gives each Keeper (a server that
 * holds one Shamir shard of it) its shard and verifies that Nexus (the secret store server) holds the key. The key
 * leaves this process only as shards, and is always wiped at the end.
 *
 * <p>Keepers are contacted one at a time in the configured order, and each refuses to replace a different shard. The
 * first Keeper therefore arbitrates between concurrent runs: one continues, and the other fails without changing
 * anything. A forced run replaces the shards of a crashed run, as long as no Nexus has adopted that key.
 *
 * <p>Not thread-safe; use once.
 */
public final class Bootstrap {

  private static final Duration CALL_TIMEOUT = Duration.ofSeconds(10);
  private static final int MAX_ATTEMPTS = 5;
  private static final int MAX_FAILED_VERIFICATIONS = 3;
  private static final int CHALLENGE_BYTES = 32;

  private final SvidSource svidSource;
  private final Roles roles;
  private final Settings settings;
  private final RetryPolicy retryPolicy;
  private final Consumer<String> progress;
  private final SecureRandom random = new SecureRandom();

  /**
   * Bootstrap settings.
   *
   * @param keepers https URLs, in the same order as in Nexus's configuration, since the order determines the shard
   *     indexes
   * @param nexus https URLs of one or more nodes
   * @param shares n, equal to the number of Keepers
   * @param threshold k
   * @param force whether to replace the shards that an earlier run left in the Keepers
   * @param timeout how long to wait for Nexus to respond, and again to verify; Go SPIKE's is 30 minutes
   */
  public record Settings(List<URI> keepers, List<URI> nexus, int shares, int threshold, boolean force,
      Duration timeout) {

    public Settings {
      keepers = List.copyOf(keepers);
      nexus = List.copyOf(nexus);
    }
  }

  /** A successful result. */
  public enum Outcome {
    /** The cluster now has its root key. */
    INITIALIZED,
    /** It already had one; nothing was changed. */
    ALREADY_INITIALIZED
  }

  /**
   * Timeouts and backoff.
   *
   * @param timeoutPerKeeper time limit for all attempts at one Keeper
   * @param initialBackoff the initial backoff, which doubles after each attempt at a Keeper or at Nexus
   * @param maxBackoff the maximum backoff
   */
  record RetryPolicy(Duration timeoutPerKeeper, Duration initialBackoff, Duration maxBackoff) {
    static final RetryPolicy DEFAULT = new RetryPolicy(Duration.ofSeconds(30), Duration.ofMillis(500),
        Duration.ofSeconds(10));

    Duration delayAfter(int attempt) {
      return Backoff.of(initialBackoff, maxBackoff).delay(attempt);
    }
  }

  /**
   * Nothing happens before {@link #run()}.
   *
   * @param svidSource our identity, with the Bootstrap role; not closed here
   * @param progress receives one human-readable line per step
   */
  public Bootstrap(SvidSource svidSource, Roles roles, Settings settings, Consumer<String> progress) {
    this(svidSource, roles, settings, progress, RetryPolicy.DEFAULT);
  }

  Bootstrap(SvidSource svidSource, Roles roles, Settings settings, Consumer<String> progress, RetryPolicy retryPolicy) {
    this.svidSource = svidSource;
    this.roles = roles;
    this.settings = settings;
    this.progress = progress;
    this.retryPolicy = retryPolicy;
  }

  /**
   * Runs the bootstrap; throws {@link BootstrapException} with a one-sentence message if it does not initialize the
   * cluster.
   */
  public Outcome run() throws BootstrapException, InterruptedException {
    checkSettings();
    try (var keepers = keepers(); var nexus = new NexusProbe(svidSource, roles, settings.nexus, CALL_TIMEOUT)) {
      if (awaitNexus(nexus) == Health.INITIALIZED) {
        progress.accept("already initialized; nothing was changed");
        return Outcome.ALREADY_INITIALIZED;
      }
      try (var key = Shamir.newKey(random)) {
        contributeAll(keepers, key);
        verify(nexus, key);
      }
      progress.accept("initialized: Nexus has the root key and every Keeper has its shard");
      return Outcome.INITIALIZED;
    }
  }

  private void checkSettings() throws BootstrapException {
    var ownId = svidSource.current().id();
    if (!roles.isBootstrap(ownId)) {
      throw new BootstrapException(Kind.WRONG_ROLE, "SPIFFE ID " + ownId + " does not have the bootstrap role");
    }
    if (settings.keepers.size() != settings.shares) {
      throw new BootstrapException(Kind.CONFIGURATION, "found " + settings.keepers.size() + " Keepers for "
          + settings.shares + " shards; SPIKE_NEXUS_KEEPER_PEERS must list one Keeper per shard");
    }
    if (settings.threshold < 1 || settings.threshold > settings.shares) {
      throw new BootstrapException(Kind.CONFIGURATION,
          "SPIKE_NEXUS_SHAMIR_THRESHOLD is " + settings.threshold + ", but must be from 1 to " + settings.shares);
    }
    if (settings.nexus.isEmpty()) {
      throw new BootstrapException(Kind.CONFIGURATION, "no Nexus address is configured");
    }
  }

  private KeeperClient keepers() throws BootstrapException {
    try {
      return new KeeperClient(svidSource, roles, settings.keepers, CALL_TIMEOUT);
    } catch (IllegalArgumentException e) {
      throw new BootstrapException(Kind.CONFIGURATION, String.valueOf(e.getMessage()));
    }
  }

  private Health awaitNexus(NexusProbe nexus) throws BootstrapException, InterruptedException {
    long deadline = System.nanoTime() + settings.timeout.toNanos();
    for (int attempt = 0;; attempt++) {
      var health = nexus.health();
      if (health != Health.SILENT) {
        return health;
      }
      if (attempt == 0) {
        progress.accept("waiting for Nexus at " + settings.nexus);
      }
      if (!backOff(deadline, attempt)) {
        throw new BootstrapException(Kind.UNREACHABLE, "no Nexus node in " + settings.nexus + " responded within "
            + settings.timeout.toSeconds() + " s; nothing was changed");
      }
    }
  }

  private void contributeAll(KeeperClient keepers, SecretBytes key) throws BootstrapException, InterruptedException {
    try (var shareSet = Shamir.newShareSet(key, settings.threshold, settings.shares, random)) {
      var shards = shareSet.shards(key);
      try {
        for (var shard : shards) {
          contribute(keepers, shard);
          progress.accept("Keeper " + shard.index() + " at " + keepers.address(shard.index()) + " received its shard");
        }
      } finally {
        shards.forEach(Shard::close);
      }
    }
  }

  private void contribute(KeeperClient keepers, Shard shard) throws BootstrapException, InterruptedException {
    long deadline = System.nanoTime() + retryPolicy.timeoutPerKeeper.toNanos();
    for (int attempt = 0;; attempt++) {
      try {
        keepers.contribute(shard.index(), shard.value(), settings.force);
        return;
      } catch (KeeperException e) {
        boolean retryable = e.kind() == KeeperException.Kind.UNREACHABLE && attempt + 1 < MAX_ATTEMPTS;
        if (!retryable || !backOff(deadline, attempt)) {
          throw toBootstrapException(e, shard.index());
        }
      }
    }
  }

  private BootstrapException toBootstrapException(KeeperException failure, int index) {
    if (failure.kind() == KeeperException.Kind.HOLDS_ANOTHER) {
      return new BootstrapException(Kind.CONFLICT, failure.getMessage() + (settings.force
          ? ": the shard came from Nexus, so the cluster already has a root key and --force cannot replace it"
          : ": another bootstrap has run or is in progress; if you are sure that it failed, use --force "
              + "to replace its shards"));
    }
    String advice = index == 1
        ? "; nothing was changed"
        : "; the preceding Keepers already hold shards from this run, so retry with --force";
    return new BootstrapException(Kind.UNREACHABLE, failure.getMessage() + advice);
  }

  private void verify(NexusProbe nexus, SecretBytes key) throws BootstrapException, InterruptedException {
    byte[] challenge = HexFormat.of().formatHex(Crypto.random(CHALLENGE_BYTES)).getBytes(StandardCharsets.US_ASCII);
    String expected = HexFormat.of().formatHex(Crypto.sha256(challenge));
    byte[] encrypted = Crypto.encrypt(key, new byte[0], challenge);
    byte[] nonce = Arrays.copyOf(encrypted, Crypto.NONCE_BYTES);
    byte[] ciphertext = Arrays.copyOfRange(encrypted, Crypto.NONCE_BYTES, encrypted.length);
    long deadline = System.nanoTime() + settings.timeout.toNanos();
    int failedVerifications = 0;
    String lastProblem = "";
    for (int attempt = 0;; attempt++) {
      switch (nexus.verify(attempt, nonce, ciphertext)) {
        case VerifyResult.Hash(var hash) when hash.equals(expected) -> {
          return;
        }
        case VerifyResult.Hash _ -> throw new BootstrapException(Kind.WRONG_HASH,
            "Nexus returned the wrong verification hash: it does not have this root key");
        case VerifyResult.Failed _ -> {
          lastProblem = "Nexus could not decrypt the verification message with its root key";
          failedVerifications = nexus.health() == Health.INITIALIZED ? failedVerifications + 1 : 0;
        }
        case VerifyResult.Retry(var reason) -> lastProblem = reason;
      }
      if (failedVerifications == MAX_FAILED_VERIFICATIONS) {
        throw new BootstrapException(Kind.CONFLICT,
            "another bootstrap initialized the cluster with a different root key; the key from this run is not used");
      }
      if (attempt == 0) {
        progress.accept("waiting for Nexus to load the root key");
      }
      if (!backOff(deadline, attempt)) {
        throw new BootstrapException(Kind.UNREACHABLE,
            "no Nexus node confirmed the root key within " + settings.timeout.toSeconds() + " s (" + lastProblem
                + "); the Keepers already hold its shards, so retry with --force");
      }
    }
  }

  /** Backs off before the next attempt; false if the deadline leaves no time for it. */
  private boolean backOff(long deadline, int attempt) throws InterruptedException {
    var pause = retryPolicy.delayAfter(attempt);
    if (System.nanoTime() + pause.toNanos() > deadline) {
      return false;
    }
    Thread.sleep(pause);
    return true;
  }
}
