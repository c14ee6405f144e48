package io.spike.nexus.holder;

import static java.nio.charset.StandardCharsets.US_ASCII;

import io.spike.api.ConfirmHolderRequest;
import io.spike.nexus.backup.OpenPgpMessages;
import io.spike.nexus.call.Failure;
import io.spike.store.metadata.HolderRegistration;
import io.spike.store.metadata.ShardHolder;
import java.io.IOException;
import java.security.MessageDigest;
import java.time.Duration;
import java.time.Instant;
import java.util.HexFormat;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Tests that a holder can decrypt. A challenge carries its time, so a kept proof cannot pass for a newer one. */
final class Challenges {

  private static final Duration VALIDITY = Duration.ofDays(30);
  private static final Pattern PROOF = Pattern
      .compile(ConfirmHolderRequest.PREFIX + "(" + ShardHolder.NAME + "):(\\d{1,12}):[0-9a-f]{32}");

  private Challenges() {}

  static String create(ShardHolder holder, Instant now) throws Failure, IOException {
    if (holder.key().isRevoked()) {
      throw Failure.badRequest("this holder's key is revoked; register a new one with --replace");
    }
    return new String(
        OpenPgpMessages.encrypt(holder.key(), (proofAt(holder, now.getEpochSecond()) + "\n").getBytes(US_ASCII)),
        US_ASCII);
  }

  /** Returns the holder whom the proof names, with its time. */
  static ShardHolder verify(HolderRegistration registration, String proof, Instant now) throws Failure {
    Matcher fields = parse(proof);
    ShardHolder holder = HolderRules.require(registration, fields.group(1));
    long time = Long.parseLong(fields.group(2));
    if (holder.key().isRevoked()
        || !MessageDigest.isEqual(proofAt(holder, time).getBytes(US_ASCII), fields.group().getBytes(US_ASCII))) {
      throw Failure.badRequest("the proof is mistyped, or for another key or cluster; request a new challenge");
    }
    if (Instant.ofEpochSecond(time).plus(VALIDITY).isBefore(now)) {
      throw Failure.badRequest("the challenge is older than " + VALIDITY.toDays() + " days; request a new one");
    }
    return new ShardHolder(holder.name(), holder.key(), holder.challengeKey(), Math.max(time, holder.confirmedAt()));
  }

  static String holderOf(String proof) throws Failure {
    return parse(proof).group(1);
  }

  private static Matcher parse(String proof) throws Failure {
    Matcher fields = PROOF.matcher(proof.strip());
    if (!fields.matches()) {
      throw Failure.badRequest("this is not a decrypted challenge; pass the one line that 'gpg --decrypt' prints");
    }
    return fields;
  }

  private static String proofAt(ShardHolder holder, long time) {
    String text = ConfirmHolderRequest.PREFIX + holder.name() + ":" + time + ":";
    return text + HexFormat.of().formatHex(holder.challengeMac(text), 0, 16);
  }
}
