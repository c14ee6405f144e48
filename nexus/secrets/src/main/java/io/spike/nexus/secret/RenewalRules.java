package io.spike.nexus.secret;

import io.spike.api.Renewal;
import io.spike.nexus.log.Clocks;
import io.spike.store.secret.Secret;
import java.time.Duration;
import java.time.Instant;
import java.util.Optional;
import java.util.function.Function;

/**
 * Decides when a secret is due for renewal. A date that a person sets is stored with the number of its version, and a
 * certificate's date is derived from the value. So no write path has to maintain either.
 */
final class RenewalRules {

  private static final Duration MAX_NOTICE = Duration.ofDays(30);

  private RenewalRules() {}

  /** Empty without a current version or a date. The lifetime of versions does not count: it deletes them on purpose. */
  static Optional<Renewal> of(SecretState secret, Function<Secret.Version, Optional<Renewal>> certificates) {
    Secret.Version version = secret.currentVersion().map(SecretState.Version::stored).orElse(null);
    if (version == null) {
      return Optional.empty();
    }
    Optional<Renewal> renewal = secret.metadata().renewBy(version.number())
        .map(date -> new Renewal(date, false, dueTime(Clocks.instant(version.created()), date)))
        .or(() -> certificates.apply(version));
    Instant expiration = secret.attributes().expirationDate();
    if (expiration == null) {
      return renewal;
    }
    // A new version does not move the expiration date, so it must not postpone the reminder either.
    Instant start = Clocks.instant(Math.min(version.created(), secret.metadata().updated()));
    Instant notBefore = secret.attributes().notBefore();
    Instant due = dueTime(notBefore != null && notBefore.isAfter(start) ? notBefore : start, expiration);
    return Optional.of(renewal.map(each -> dueNoLaterThan(each, due)).orElse(new Renewal(null, false, due)));
  }

  /** Without the limit of a third, a short-lived credential would always be due. */
  static Instant dueTime(Instant start, Instant end) {
    Duration third = Duration.ofSeconds(Math.max(0, end.getEpochSecond() - start.getEpochSecond()) / 3);
    return end.minus(third.compareTo(MAX_NOTICE) < 0 ? third : MAX_NOTICE);
  }

  static Renewal dueNoLaterThan(Renewal renewal, Instant due) {
    return due.isBefore(renewal.dueTime()) ? new Renewal(renewal.renewBy(), renewal.fromCertificate(), due) : renewal;
  }

  /** The warning for a new version. Omits the date, which a writer may not be allowed to see. */
  static String warning(SecretState secret, long writtenVersion) {
    return secret.metadata().renewBy(writtenVersion - 1).isEmpty()
        ? ""
        : "the previous version's renewal date no longer applies; to set one, run 'spike secret metadata put' with "
            + "--renew-by";
  }
}
