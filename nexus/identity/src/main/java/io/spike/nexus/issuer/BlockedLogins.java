package io.spike.nexus.issuer;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.spike.api.Issuer;
import io.spike.api.LoginBlock;
import io.spike.nexus.call.Failure;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * An issuer's blocks. They are stored in its definition, whose changes count as changes of permissions, so a block also
 * stops a write that is already in progress. Immutable.
 */
final class BlockedLogins {

  /** This many fit whatever their size. */
  private static final int ALWAYS_ALLOWED = 2000;
  /** What a stored value has left beside the largest definition. */
  private static final int MAX_BYTES = 750 << 10;
  /** The JSON around the subject of a lifted block. */
  private static final int BYTES_PER_BLOCK = 64;

  /** Providers vary the case of an address, and blocking one spelling too many is the safer mistake. */
  private final SortedMap<String, LoginBlock> bySubject = new TreeMap<>(String.CASE_INSENSITIVE_ORDER);

  /** A later entry replaces an earlier one for the same subject. */
  BlockedLogins(List<LoginBlock> blocks) {
    blocks.forEach(block -> bySubject.put(block.subject(), block));
  }

  boolean isBlocked(String subject) {
    return covering(subject).anyMatch(block -> block.unblockedAt() == null);
  }

  /** Empty unless a block of exactly this subject was lifted. */
  Optional<Instant> unblockedAt(String subject) {
    return Optional.ofNullable(bySubject.get(subject)).flatMap(block -> Optional.ofNullable(block.unblockedAt()));
  }

  /** The block of a project covers all its jobs. */
  private Stream<LoginBlock> covering(String subject) {
    return bySubject.isEmpty()
        ? Stream.empty()
        : CiService.namesOf(subject).stream().flatMap(name -> Stream.ofNullable(bySubject.get(name)));
  }

  boolean isRevoked(String subject, Instant issuedAt) {
    return covering(subject).anyMatch(block -> block.unblockedAt() == null || !issuedAt.isAfter(block.unblockedAt()));
  }

  /** Adds the stored blocks to a draft, so that applying an older file lets nobody back in. */
  static Issuer keepStored(Issuer draft, @Nullable Issuer old) throws Failure {
    if (old != null && !old.blockedSubjects().isEmpty() && !old.subjectClaim().equals(draft.subjectClaim())) {
      throw Failure.badRequest("the issuer's blocks would not match another subject claim; unblock those logins first,"
          + " and block their new subjects afterwards");
    }
    if (old != null) {
      BlockedLogins stored = new BlockedLogins(old.blocks());
      if (draft.blockedSubjects().stream()
          .anyMatch(subject -> stored.bySubject.containsKey(subject) && !stored.isBlocked(subject))) {
        throw Failure
            .badRequest("blocks lists a login that has since been unblocked; remove it, or run 'spike auth block'");
      }
    }
    return with(draft, old == null ? List.of() : old.blocks());
  }

  static Issuer with(Issuer issuer, List<LoginBlock> overriding) throws Failure {
    List<LoginBlock> all = List.copyOf(
        new BlockedLogins(Stream.concat(issuer.blocks().stream(), overriding.stream()).toList()).bySubject.values());
    if (all.size() > ALWAYS_ALLOWED
        && all.stream().mapToInt(block -> BYTES_PER_BLOCK + block.subject().getBytes(UTF_8).length).sum() > MAX_BYTES) {
      throw Failure.badRequest("an issuer is limited to " + MAX_BYTES
          + " bytes of blocks; lift those that are no longer needed, and then delete it and create it again");
    }
    if (!all.stream().allMatch(block -> IssuerNames.isValidClaimedName(block.subject()))) {
      throw Failure.badRequest("a blocked subject must be " + IssuerNames.CLAIMED_NAME_RULE);
    }
    return issuer.withBlocks(all);
  }
}
