package io.spike.client;

import io.spike.api.AuditGap;
import io.spike.api.AuditPage;
import io.spike.api.AuditQuery;
import io.spike.api.AuditRecord;
import io.spike.api.Recording;
import io.spike.api.Retention;
import io.spike.api.SecretUse;
import io.spike.api.SecretUsesAnswer;
import io.spike.api.SecretUsesRequest;
import io.spike.api.UnusedAnswer;
import io.spike.api.UnusedRequest;
import io.spike.api.WhoCanAnswer;
import io.spike.api.WhoCanRequest;
import io.spike.api.endpoint.AuditEndpoints;
import java.time.Instant;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * Who did what, who could, and what that means for secrets; from {@link SpikeClient#audit()}, and fails as that does. While the index of
 * all nodes is being built, calls fail as those of a cluster that is not ready.
 *
 * <p>A result is incomplete where a tenant is sealed or erased, or records have expired or are missing. {@link #onGap} reports that;
 * without it each gap is logged as a warning.
 */
public final class Audit {

  private final SpikeClient client;
  private final Consumer<AuditGap> gaps;

  Audit(SpikeClient client) {
    this(client, gap -> System.getLogger(Audit.class.getName()).log(System.Logger.Level.WARNING,
        "an audit result is incomplete: {0}", gap.message()));
  }

  private Audit(SpikeClient client, Consumer<AuditGap> gaps) {
    this.client = client;
    this.gaps = gaps;
  }

  /** The same, giving {@code listener} what results leave out; each page of a result repeats its gaps. */
  public Audit onGap(Consumer<AuditGap> listener) {
    return new Audit(client, listener);
  }

  /** One page of records, newest first. */
  public AuditPage page(AuditQuery query) {
    AuditPage page = client.call(AuditEndpoints.AUDIT_QUERY, query);
    page.gaps().forEach(gaps);
    return page;
  }

  /** Gives all records, newest first, page by page, to {@code taker} until it says no. */
  public void query(AuditQuery query, Predicate<AuditRecord> taker) {
    String next = query.after();
    do {
      AuditPage page = page(query.after(next));
      for (AuditRecord record : page.records()) {
        if (!taker.test(record))
          return;
      }
      next = page.next();
    } while (!next.isEmpty());
  }

  /** How many answers there are of each kind that {@link AuditQuery#groupBy} names. */
  public Map<String, Long> count(AuditQuery query) {
    Map<String, Long> counts = new LinkedHashMap<>();
    String next = query.after();
    do {
      AuditPage page = page(query.after(next));
      page.groups().forEach(group -> counts.merge(group.key(), group.count(), Long::sum));
      next = page.next();
    } while (!next.isEmpty());
    return counts;
  }

  /** Who read or wrote the secret at a path, each version by itself, newest first. */
  public List<SecretUse> usesOf(String path, @Nullable Instant since, @Nullable Instant until) {
    return uses(new SecretUsesRequest(path, "", since, until, ""));
  }

  /** What an identity read or wrote, each version of each secret by itself, newest first; a tenant that it exported is one use. */
  public List<SecretUse> usesBy(String spiffeId, @Nullable Instant since, @Nullable Instant until) {
    return uses(new SecretUsesRequest("", spiffeId, since, until, ""));
  }

  /** Current versions that identities know which may not read them any more: what is left to be rotated. */
  public List<SecretUse> rotationDebt() {
    return uses(new SecretUsesRequest("", "", null, null, ""));
  }

  /** All pages of a question about uses, added up, newest first. */
  public List<SecretUse> uses(SecretUsesRequest request) {
    record Kind(String path, String actor, String tokenOf, boolean read, boolean exported, long version) {}
    Map<Kind, SecretUse> uses = new LinkedHashMap<>();
    String next = "";
    do {
      SecretUsesAnswer page = client.call(AuditEndpoints.AUDIT_USES, request.after(next));
      page.gaps().forEach(gaps);
      page.uses()
          .forEach(use -> uses.merge(
              new Kind(use.path(), use.actor(), use.tokenOf(), use.read(), use.exported(), use.version()),
              use, SecretUse::and));
      next = page.next();
    } while (!next.isEmpty());
    return uses.values().stream().sorted((a, b) -> b.last().compareTo(a.last())).toList();
  }

  /**
   * Who may do something to a secret; as of the moment that the client's options say.
   *
   * @param action {@code read}, {@code write} or {@code list}
   */
  public WhoCanAnswer whoCan(String path, String action) {
    WhoCanAnswer answer = client.call(AuditEndpoints.AUDIT_WHO_CAN, new WhoCanRequest(path, action));
    answer.gaps().forEach(gaps);
    return answer;
  }

  /** Secrets that nobody read, and policies that allowed nothing, since then; ever, where that is null. */
  public UnusedAnswer unused(@Nullable Instant since) {
    List<UnusedAnswer.Unused> secrets = new ArrayList<>();
    List<UnusedAnswer.Unused> policies = new ArrayList<>();
    Set<AuditGap> leftOut = new LinkedHashSet<>();
    String next = "";
    do {
      UnusedAnswer page = client.call(AuditEndpoints.AUDIT_UNUSED, new UnusedRequest(since, next));
      secrets.addAll(page.secrets());
      policies.addAll(page.policies());
      leftOut.addAll(page.gaps());
      next = page.next();
    } while (!next.isEmpty());
    leftOut.forEach(gaps);
    return new UnusedAnswer(secrets, policies, "", null, List.copyOf(leftOut));
  }

  /**
   * How answers to callers of a tenant are recorded.
   *
   * @param mode {@code folded}, {@code full} or {@code strict} from now on; empty changes nothing
   * @return how they are
   */
  public String recording(String tenant, String mode) {
    return client.call(AuditEndpoints.AUDIT_RECORDING, new Recording(tenant, mode, null)).mode();
  }

  /**
   * How long the log tells of a tenant's answers and denials, and changes it where days are given.
   *
   * @param tenant name; empty for what belongs to none
   * @param answers days that records of answers stay from now on, 0 for ever; null changes nothing
   * @param denials the same of denials
   * @return what is set, in days
   */
  public Retention retention(String tenant, @Nullable Long answers, @Nullable Long denials) {
    return client.call(AuditEndpoints.AUDIT_RETENTION, new Retention(tenant, answers, denials, null));
  }
}
