package io.spike.client;

import io.spike.api.AuditGap;
import io.spike.api.AuditPage;
import io.spike.api.AuditQuery;
import io.spike.api.AuditRecord;
import io.spike.api.AuditStorageRequest;
import io.spike.api.AuditStorageResponse;
import io.spike.api.EmptyRequest;
import io.spike.api.NonSecretKeysRequest;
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
import java.util.function.LongConsumer;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * Audit queries: who accessed what, who has access, and which secrets need rotation. Obtained from {@link
 * SpikeClient#audit()}; throws the same exceptions. While all nodes are building their audit index, calls fail as not
 * ready.
 *
 * <p>A result is incomplete if a tenant is sealed or erased, or records have expired or are missing. Use {@link #onGap}
 * to be notified; otherwise each gap is logged as a warning.
 */
public final class Audit {

  private final SpikeClient client;
  private final Consumer<AuditGap> gapListener;
  private final Consumer<AuditPage> pageListener;
  private final LongConsumer settingsListener;

  Audit(SpikeClient client) {
    this(client, gap -> System.getLogger(Audit.class.getName()).log(System.Logger.Level.WARNING,
        "an audit result is incomplete: {0}", gap.message()), page -> {}, count -> {});
  }

  private Audit(SpikeClient client, Consumer<AuditGap> gapListener, Consumer<AuditPage> pageListener,
      LongConsumer settingsListener) {
    this.settingsListener = settingsListener;
    this.pageListener = pageListener;
    this.client = client;
    this.gapListener = gapListener;
  }

  /** Returns a copy that reports gaps to {@code listener}. Every page of a result repeats its gaps. */
  public Audit onGap(Consumer<AuditGap> listener) {
    return new Audit(client, listener, pageListener, settingsListener);
  }

  /** Returns a copy that passes each page of a query to {@code listener}, empty ones included, to show progress. */
  public Audit onPage(Consumer<AuditPage> listener) {
    return new Audit(client, gapListener, listener, settingsListener);
  }

  /** Returns a copy that passes the {@link SecretUsesAnswer#settingMatches} of each page of uses to {@code listener}. */
  public Audit onSettingMatches(LongConsumer listener) {
    return new Audit(client, gapListener, pageListener, listener);
  }

  /** One page of records, newest first. */
  public AuditPage page(AuditQuery query) {
    AuditPage page = client.call(AuditEndpoints.AUDIT_QUERY, query);
    if (!page.login().equals(query.login())) {
      // A node of an earlier version ignored the filter. Its log cannot contain a login, so nothing matches.
      return new AuditPage(List.of(), List.of(), "", page.first(), page.last(), null, List.of(), query.login());
    }
    page.gaps().forEach(gapListener);
    pageListener.accept(page);
    return page;
  }

  /** Passes all matching records to {@code consumer}, newest first, until it returns false. */
  public void query(AuditQuery query, Predicate<AuditRecord> consumer) {
    String next = query.after();
    do {
      AuditPage page = page(query.after(next));
      for (AuditRecord record : page.records()) {
        if (!consumer.test(record))
          return;
      }
      next = page.next();
    } while (!next.isEmpty());
  }

  /** Counts access records, grouped by {@link AuditQuery#groupBy}. */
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

  /** Lists who read or wrote the secret at a path, per version, newest first. */
  public List<SecretUse> usesOf(String path, @Nullable Instant since, @Nullable Instant until) {
    return uses(new SecretUsesRequest(path, "", since, until, ""));
  }

  /** Lists what an identity read or wrote, per secret version, newest first. A tenant export counts as one use. */
  public List<SecretUse> usesBy(String spiffeId, @Nullable Instant since, @Nullable Instant until) {
    return uses(new SecretUsesRequest("", spiffeId, since, until, ""));
  }

  /** Lists current versions to rotate because an identity that knows them has lost read access. */
  public List<SecretUse> rotationDebt() {
    return uses(new SecretUsesRequest("", "", null, null, ""));
  }

  /** Fetches and merges all pages of a usage query, newest first. */
  public List<SecretUse> uses(SecretUsesRequest request) {
    return uses(request, page -> {});
  }

  /** The same, and passes each page to {@code pages}, for what it says besides its uses. */
  public List<SecretUse> uses(SecretUsesRequest request, Consumer<SecretUsesAnswer> pages) {
    record UseKey(String path, String actor, String tokenOf, boolean read, boolean exported, long version,
        SecretUse.@Nullable Source source) {}
    Map<UseKey, SecretUse> uses = new LinkedHashMap<>();
    String next = "";
    do {
      SecretUsesAnswer page = client.call(AuditEndpoints.AUDIT_USES, request.after(next));
      page.gaps().forEach(gapListener);
      pages.accept(page);
      settingsListener.accept(page.settingMatches());
      page.uses()
          .forEach(use -> uses.merge(
              new UseKey(use.path(), use.actor(), use.tokenOf(), use.read(), use.exported(), use.version(),
                  use.source()),
              use, SecretUse::and));
      next = page.next();
    } while (!next.isEmpty());
    return uses.values().stream().sorted((a, b) -> b.last().compareTo(a.last())).toList();
  }

  /** Changes the keys that exposure reports ignore in a whole tenant, if the request names any, and returns them all. */
  public List<String> nonSecretKeys(NonSecretKeysRequest request) {
    return client
        .call(request.isEmpty() ? AuditEndpoints.GET_NON_SECRET_KEYS : AuditEndpoints.UPDATE_NON_SECRET_KEYS, request)
        .keys();
  }

  /**
   * Lists who may perform an action on a secret, as of the time in the client's options.
   *
   * @param action {@code read}, {@code write} or {@code list}
   */
  public WhoCanAnswer whoCan(String path, String action) {
    WhoCanAnswer response = client.call(AuditEndpoints.AUDIT_WHO_CAN, new WhoCanRequest(path, action));
    response.gaps().forEach(gapListener);
    return response;
  }

  /**
   * Lists secrets that were not read and policies that allowed no request since {@code since}, or ever if it is null.
   */
  public UnusedAnswer unused(@Nullable Instant since) {
    List<UnusedAnswer.Unused> secrets = new ArrayList<>();
    List<UnusedAnswer.Unused> policies = new ArrayList<>();
    Set<AuditGap> skipped = new LinkedHashSet<>();
    String next = "";
    do {
      UnusedAnswer page = client.call(AuditEndpoints.AUDIT_UNUSED, new UnusedRequest(since, next));
      secrets.addAll(page.secrets());
      policies.addAll(page.policies());
      skipped.addAll(page.gaps());
      next = page.next();
    } while (!next.isEmpty());
    skipped.forEach(gapListener);
    return new UnusedAnswer(secrets, policies, "", null, List.copyOf(skipped));
  }

  /**
   * Gets or sets a tenant's access recording mode.
   *
   * @param mode {@code folded}, {@code full} or {@code strict}; empty to leave it unchanged
   * @return the current mode
   */
  public String recording(String tenant, String mode) {
    return client.call(AuditEndpoints.AUDIT_RECORDING, new Recording(tenant, mode, null)).mode();
  }

  /**
   * Gets or sets how long a tenant's access records and denials are retained.
   *
   * @param tenant the tenant's name; empty for records that belong to no tenant
   * @param answers days to retain access records, 0 for no limit; null to leave unchanged
   * @param denials days to retain denials, likewise
   * @return the current settings, in days
   */
  public Retention retention(String tenant, @Nullable Long answers, @Nullable Long denials) {
    return retention(tenant, answers, denials, null);
  }

  /**
   * Also sets whether the summary of who read which version outlives the access records; null to leave it unchanged. A
   * node of an earlier version ignores it, which the result shows.
   */
  public Retention retention(String tenant, @Nullable Long answers, @Nullable Long denials,
      @Nullable Boolean keepSummary) {
    return client.call(AuditEndpoints.AUDIT_RETENTION, new Retention(tenant, answers, denials, null, keepSummary));
  }

  /** Gets the audit log's storage settings and sizes. */
  public AuditStorageResponse storage() {
    return client.call(AuditEndpoints.GET_AUDIT_STORAGE, new EmptyRequest());
  }

  /**
   * Changes how the audit log is stored; null leaves a setting unchanged. The first call turns compaction on
   * permanently.
   *
   * @param sizeLimit bytes of packed records on each node; 0 for no limit
   * @param archive whether records beyond the limit are archived; otherwise they are deleted
   */
  public AuditStorageResponse setStorage(@Nullable Long sizeLimit, @Nullable Boolean archive) {
    return client.call(AuditEndpoints.SET_AUDIT_STORAGE, new AuditStorageRequest(sizeLimit, archive));
  }
}
