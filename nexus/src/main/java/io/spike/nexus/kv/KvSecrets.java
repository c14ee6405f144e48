package io.spike.nexus.kv;

import io.spike.api.Reason;
import io.spike.nexus.access.Operation;
import io.spike.nexus.call.Call;
import io.spike.nexus.call.Failure;
import io.spike.nexus.call.Result;
import io.spike.nexus.log.Await;
import io.spike.nexus.log.Clocks;
import io.spike.nexus.log.Reader;
import io.spike.nexus.log.RefusedException;
import io.spike.nexus.log.Writer;
import io.spike.nexus.secret.SecretEdits;
import io.spike.nexus.secret.SecretValue;
import io.spike.nexus.secret.MetadataReader;
import io.spike.nexus.tenant.Tenants;
import io.spike.store.EventStore;
import io.spike.store.cluster.FeatureLevel;
import io.spike.store.crypto.Crypto;
import io.spike.store.log.LogPosition;
import io.spike.store.metadata.MetadataCommand;
import io.spike.store.metadata.MetadataFields;
import io.spike.store.proposal.Outcome;
import io.spike.store.proposal.Refusal;
import io.spike.store.proposal.Mutation;
import io.spike.store.secret.Secret;
import io.spike.store.secret.SecretCommand;
import io.spike.store.tenant.TenantPath;
import java.nio.charset.StandardCharsets;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * Reads and writes secrets by the rules of KV version 2: a write expects the newest version, whether readers get it or not, and a
 * deleted secret is not an unknown one. Paths arrive {@linkplain io.spike.nexus.secret.SecretPaths validated}. Thread-safe.
 */
public final class KvSecrets {

  /** The failure of a write that expected another version than the newest. */
  public static final String MISMATCH = "check-and-set parameter did not match the current version";
  /** The failure of a write that expects nothing where it must. */
  public static final String REQUIRED = "check-and-set parameter required for this call";

  private final EventStore store;
  private final Tenants tenants;
  private final Reader reader;
  private final Writer writer;
  private final MetadataReader terms;
  private final InstantSource clock;
  private final int maxVersions;
  private final IdempotencyCache repeats;

  /** @param maxVersions how many versions a secret keeps whose terms do not say */
  public KvSecrets(EventStore store, Tenants tenants, Reader reader, Writer writer, InstantSource clock,
      int maxVersions) {
    this.store = store;
    this.tenants = tenants;
    this.reader = reader;
    this.writer = writer;
    this.terms = new MetadataReader(store);
    this.clock = clock;
    this.maxVersions = maxVersions;
    this.repeats = new IdempotencyCache(clock);
  }

  /**
   * A version with its values; the caller closes it.
   *
   * @param value null where readers do not get it
   */
  public record Found(KvSecret secret, KvSecret.Version version, @Nullable SecretValue value) implements AutoCloseable {

    @Override
    public void close() {
      if (value != null) {
        value.close();
      }
    }
  }

  /** What a patch makes of the values that are there, both in their stored form; whoever asked wipes them. */
  @FunctionalInterface
  public interface Patch {
    /** The new values. */
    byte[] on(byte[] json) throws Exception;
  }

  /** What becomes of terms. */
  @FunctionalInterface
  public interface Change {
    /** The new ones; called again where somebody else was faster. */
    MetadataFields of(MetadataFields old) throws Failure;
  }

  // ---- versions

  /**
   * A version, live or not.
   *
   * @param version 0 for the newest
   * @throws Failure where there is none
   */
  public Result<Found> read(Call call, TenantPath place, long version) throws Exception {
    call.rights().requireAuthorized(place);
    Result<Found> read = reader.read(call, _ -> {
      KvSecret secret = secret(existing(place), place.path());
      KvSecret.Version found = secret.version(version).orElseThrow(KvSecrets::nothing);
      return new Found(secret, found, found.gone() ? null : value(found.state()));
    });
    SecretValue value = read.value().value();
    if (value != null) {
      call.reads(value.version().number());
    }
    return read;
  }

  private @Nullable SecretValue value(Secret.Version version) {
    return store.value(version).map(json -> new SecretValue(version, json)).orElse(null);
  }

  /** The state of a secret; a {@link Failure} where nothing is known of it. */
  public Result<KvSecret> describe(Call call, TenantPath place) throws Exception {
    call.rights().requireAuthorized(place);
    return reader.read(call, _ -> Optional.of(secret(existing(place), place.path())).filter(KvSecret::exists)
        .orElseThrow(KvSecrets::nothing));
  }

  /**
   * Writes a new version.
   *
   * @param json its values in their stored form; stays with the caller
   * @param cas the newest version that the caller saw, 0 for none; empty: any
   */
  public Result<Found> write(Call call, TenantPath place, byte[] json, OptionalLong cas) throws Exception {
    call.rights().requireAuthorized(place);
    int tenant = tenants.existingOrNew(call, place.tenant());
    return found(place, tenant,
        once(call, place, tenant, new IdempotencyCache.Attempt(call.requestId(), cas), json, cas, attempt -> {
          while (true) {
            KvSecret before = authorized(call, place, tenant, cas);
            if (before.casRequired() && cas.isEmpty()) {
              throw Failure.badRequest(REQUIRED);
            }
            if (cas.orElse(0) != 0 && cas.getAsLong() <= before.own().removed()) {
              throw Failure.badRequest(MISMATCH);
            }
            try {
              return written(call, attempt, place, tenant, json, before);
            } catch (Failure e) {
              throwUnlessOvertaken(e, place, tenant, cas);
            }
          }
        }));
  }

  /** What a write is judged by: where the log does not compare what matters, as of now. */
  private KvSecret authorized(Call call, TenantPath place, int tenant, OptionalLong cas) throws Exception {
    KvSecret known = secret(tenant, place.path());
    if (cas.isPresent() ? cas.getAsLong() == 0 || known.isCurrent(cas.getAsLong()) : !known.casRequired()) {
      return known;
    }
    reader.confirm(call.deadline());
    return secret(tenant, place.path());
  }

  /** The log compares with what this node knew, which may be less than the caller did: then it is to be judged again. */
  private void throwUnlessOvertaken(Failure e, TenantPath place, int tenant, OptionalLong cas) throws Failure {
    if (!MISMATCH.equals(e.sentence())
        || cas.isPresent() && cas.getAsLong() != secret(tenant, place.path()).newest()) {
      throw e;
    }
  }

  /** Has a write take effect once that is sent again because nobody knew its outcome. */
  private Result<Secret.Version> once(Call call, TenantPath place, int tenant, IdempotencyCache.Attempt first,
      byte[] json,
      OptionalLong cas, IdempotencyCache.Write<Result<Secret.Version>> write) throws Exception {
    // A patch holds to a version also where its caller names none: no other write may go on as one.
    String expects = cas + " " + first.cas().isPresent();
    return repeats.once(first, write, made -> stands(secret(tenant, place.path()), made.value().number(), cas),
        utf8(call.principal().toString()), utf8(place.tenant()), utf8(place.path()), utf8(expects), json);
  }

  /**
   * Where somebody has written or deleted since, an equal write may be a new one that wants the old values back. One that expects a version
   * cannot be, also where newer ones have pushed out what it made.
   */
  private static boolean stands(KvSecret now, long made, OptionalLong cas) {
    return made > now.own().removed() && now.version(made).filter(KvSecret.Version::gone).isEmpty()
        && (cas.isPresent() || made == now.newest());
  }

  private static byte[] utf8(String text) {
    return text.getBytes(StandardCharsets.UTF_8);
  }

  /** The version as its entry made it, whatever became of it since. */
  private Result<Secret.Version> written(Call call, IdempotencyCache.Attempt attempt, TenantPath place, int tenant,
      byte[] json,
      KvSecret before) throws Exception {
    int kept = before.kept(maxVersions);
    boolean keepsOthers = before.secret() != null && before.kept(0) != 0 && before.secret().maxVersions() != kept;
    SecretCommand write = keepsOthers
        ? new SecretCommand.WriteKeeping(kept)
        : new SecretCommand.WriteSecret(OptionalLong.empty(), kept);
    if (attempt.cas().isPresent()) {
      requireLevel();
      long expected = before.expected(attempt.cas().getAsLong());
      write = new SecretCommand.IfNewest(expected, write);
      // The newest version stays the newest when it is deleted, destroyed, or removed with all that was known of the secret.
      write = before.isCurrent(expected) ? new SecretCommand.IfCurrent(expected, write) : write;
    }
    Outcome.Accepted made;
    try {
      made = writer.write(call, attempt.requestId(), List.of(Mutation.of(place.path(), write, json)),
          view -> new Writer.Authorized(tenant, call.rights().on(view)));
    } catch (RefusedException e) {
      if (e.refusal() instanceof Refusal.VersionConflict) {
        Await.on(store.await(e.sequence()), call.deadline());
        throw Failure.badRequest(MISMATCH);
      }
      throw e;
    }
    Await.on(store.await(made.sequence()), call.deadline());
    return new Result<>(new Secret.Version(made.versions().getFirst(), made.sequence(), made.logTime(), 0, 0),
        new LogPosition(made.clusterEpoch(), made.sequence()));
  }

  /** Never fails for what others did since: the client would send a write again that has taken effect. */
  private Result<Found> found(TenantPath place, int tenant, Result<Secret.Version> made) {
    KvSecret now = secret(tenant, place.path());
    return new Result<>(new Found(now, now.written(made.value()), null), made.position());
  }

  /**
   * Writes a new version that differs from the newest by {@code patch}.
   *
   * @param cas as for {@link #write}
   * @return the new version; where the newest is not there, that one, and nothing is written
   */
  public Result<Found> patch(Call call, TenantPath place, Patch patch, OptionalLong cas) throws Exception {
    call.rights().requireAuthorized(place);
    reader.confirm(call.deadline());
    int tenant = existing(place);
    while (true) {
      KvSecret secret = secret(tenant, place.path());
      KvSecret.Version newest = secret.version(0).orElseThrow(KvSecrets::nothing);
      if (secret.casRequired() && cas.isEmpty()) {
        throw Failure.badRequest(REQUIRED);
      }
      if (cas.orElse(0) > newest.number()) {
        // Somebody may write that version before this patch lands, which has not seen it. Lower ones may be repetitions.
        throw Failure.badRequest(MISMATCH);
      }
      try (Found old = new Found(secret, newest, newest.gone() ? null : value(newest.state()))) {
        if (old.value() == null) {
          if (cas.orElse(newest.number()) != newest.number()) {
            throw Failure.badRequest(MISMATCH);
          }
          return new Result<>(old, store.state().position());
        }
        byte[] json = patch.on(old.value().json());
        IdempotencyCache.Attempt first = new IdempotencyCache.Attempt(call.requestId(),
            OptionalLong.of(cas.orElse(newest.number())));
        IdempotencyCache.Write<Result<Secret.Version>> write = attempt -> written(call, attempt, place, tenant, json,
            secret);
        try {
          // A repetition is known by the values that it gives. Who may not read must not learn those by guesses.
          return found(place, tenant, call.rights().allow(Operation.SECRET_GET, place.full(), store.state())
              ? once(call, place, tenant, first, json, cas, write)
              : write.as(first));
        } catch (Failure e) {
          // Where somebody was faster the patch goes on top of what he did.
          throwUnlessOvertaken(e, place, tenant, cas);
        } finally {
          Crypto.wipe(json);
        }
      }
    }
  }

  /**
   * Hides versions; those that are not there, or hidden already, stay as they are.
   *
   * @param versions their numbers; empty: the newest
   */
  public LogPosition delete(Call call, TenantPath place, List<Long> versions) throws Exception {
    List<Long> numbers = current(call, place).stream().flatMap(there -> chosen(there, versions).stream())
        .filter(version -> !version.gone()).map(KvSecret.Version::number).toList();
    return numbers.isEmpty()
        ? store.state().position()
        : writer.write(call, existing(place), Mutation.of(place.path(), new SecretCommand.DeleteVersions(numbers)))
            .position();
  }

  /** Removes the values of versions for good, also of those that the secret has dropped; those that never were are skipped. */
  public LogPosition destroy(Call call, TenantPath place, List<Long> versions) throws Exception {
    List<Long> numbers = current(call, place).stream().flatMap(there -> {
      Set<Long> destroyed = there.versions().stream().filter(KvSecret.Version::destroyed).map(KvSecret.Version::number)
          .collect(Collectors.toSet());
      return versions.stream().filter(number -> number > there.own().removed() && number <= there.newest()
          && !destroyed.contains(number));
    }).toList();
    return numbers.isEmpty()
        ? store.state().position()
        : writer.write(call, existing(place), Mutation.of(place.path(), new SecretCommand.DestroyVersions(numbers)))
            .position();
  }

  /** Brings versions back that were hidden or have ended by themselves. They count their time anew, by the terms of today. */
  public LogPosition undelete(Call call, TenantPath place, List<Long> versions) throws Exception {
    while (true) {
      Optional<KvSecret> there = current(call, place);
      List<KvSecret.Version> back = there.stream().flatMap(secret -> chosen(secret, versions).stream())
          .filter(version -> !version.destroyed()).toList();
      if (back.isEmpty()) {
        return store.state().position();
      }
      KvSecret secret = there.orElseThrow();
      List<Mutation> mutations = new ArrayList<>();
      List<Long> hidden = back.stream().map(KvSecret.Version::state).filter(Secret.Version::hidden)
          .map(Secret.Version::number).toList();
      if (!hidden.isEmpty()) {
        mutations.add(Mutation.of(place.path(), new SecretCommand.UndeleteVersions(hidden)));
      }
      SortedMap<Long, Long> ends = new TreeMap<>(secret.own().ends());
      long length = MetadataReader.length(Long.MAX_VALUE, secret.own(), secret.all());
      for (KvSecret.Version version : back) {
        if (length != 0) {
          ends.put(version.number(), secret.now() + length);
        } else if (MetadataReader.end(version.state(), secret.own(), secret.all()) != 0) {
          ends.put(version.number(), 0L);
        }
      }
      if (!ends.equals(secret.own().ends())) {
        mutations.add(note(MetadataFields.name(place.path()), secret.note(), secret.own().withEnds(ends)));
      }
      if (mutations.isEmpty()) {
        return store.state().position();
      }
      Optional<LogPosition> done = writeUnlessOvertaken(call, existing(place), mutations);
      if (done.isPresent()) {
        return done.get();
      }
    }
  }

  /** The secret as of now; empty where there is no such tenant, so that nothing is to be done. */
  private Optional<KvSecret> current(Call call, TenantPath place) throws Exception {
    call.rights().requireAuthorized(place);
    reader.confirm(call.deadline());
    return store.tenant(place.tenant()).map(tenant -> secret(tenant, place.path()));
  }

  private static List<KvSecret.Version> chosen(KvSecret secret, List<Long> versions) {
    return versions.isEmpty()
        ? secret.version(0).stream().toList()
        : secret.versions().stream().filter(version -> versions.contains(version.number())).toList();
  }

  // ---- terms

  /** What holds for all secrets of a tenant, where nothing was said {@link MetadataFields#NONE}. */
  public Result<MetadataFields> termsOfAll(Call call, String tenant) throws Exception {
    return reader.read(call, _ -> store.tenant(tenant).map(number -> terms.ofAll(number).terms())
        .orElse(MetadataFields.NONE));
  }

  /** Changes them. */
  public LogPosition changeAll(Call call, String tenant, Change change) throws Exception {
    return changeTerms(call, tenants.existingOrNew(call, tenant), MetadataFields.ALL, change);
  }

  /** Changes the terms of a secret, which need not have any version yet. */
  public LogPosition change(Call call, TenantPath place, Change change) throws Exception {
    call.rights().requireAuthorized(place);
    return changeTerms(call, tenants.existingOrNew(call, place.tenant()), MetadataFields.name(place.path()), change);
  }

  private LogPosition changeTerms(Call call, int tenant, String name, Change change)
      throws Exception {
    while (true) {
      reader.confirm(call.deadline());
      MetadataReader.Known old = name.equals(MetadataFields.ALL)
          ? terms.ofAll(tenant)
          : terms.ofSecret(tenant, name.substring(MetadataFields.name("").length()));
      Optional<LogPosition> done = writeUnlessOvertaken(call, tenant,
          List.of(note(name, old.sequence(), change.of(old.terms()).at(Clocks.nanos(clock)))));
      if (done.isPresent()) {
        return done.get();
      }
    }
  }

  /** Says something instead of what was said at {@code old}, from which it was made. */
  private static Mutation note(String name, long old, MetadataFields says) {
    return Mutation.of(name, new MetadataCommand.WriteNote(old), says.encode());
  }

  /** Removes the values of all versions for good, and forgets all that was known of the secret but which numbers it had. */
  public LogPosition remove(Call call, TenantPath place) throws Exception {
    while (true) {
      Optional<KvSecret> there = current(call, place).filter(KvSecret::exists);
      if (there.isEmpty()) {
        return store.state().position();
      }
      List<Mutation> mutations = new ArrayList<>();
      Secret secret = there.get().secret();
      if (secret != null && there.get().newest() != 0) {
        mutations.add(Mutation.of(place.path(),
            new SecretCommand.DestroyVersions(SecretEdits.all(secret, there.get().own().removed()))));
      }
      mutations.add(note(MetadataFields.name(place.path()), there.get().note(),
          MetadataFields.removed(secret == null ? 0 : secret.highest())));
      Optional<LogPosition> done = writeUnlessOvertaken(call, existing(place), mutations);
      if (done.isPresent()) {
        return done.get();
      }
    }
  }

  /** Empty where somebody else has changed a note meanwhile, which this node knows then. */
  private Optional<LogPosition> writeUnlessOvertaken(Call call, int tenant, List<Mutation> mutations) throws Exception {
    if (mutations.stream().anyMatch(mutation -> mutation.command() instanceof MetadataCommand)) {
      requireLevel();
    }
    try {
      Outcome.Accepted accepted = writer.write(call, call.requestId(), mutations,
          view -> new Writer.Authorized(tenant, call.rights().on(view)));
      long last = accepted.sequence() + mutations.size() - 1;
      Await.on(store.await(last), call.deadline());
      return Optional.of(new LogPosition(accepted.clusterEpoch(), last));
    } catch (RefusedException e) {
      Await.on(store.await(e.sequence()), call.deadline());
      if (e.refusal() instanceof Refusal.VersionConflict) {
        return Optional.empty();
      }
      throw e;
    }
  }

  // ---- what both need

  /** Until then some nodes do not know what this asks of the log. */
  private void requireLevel() throws Failure {
    if (store.state().initialized().featureLevel() < FeatureLevel.EXPECTATIONS) {
      throw Failure.notReady(Reason.LAGGING, "not all nodes run a version yet that can do this");
    }
  }

  private int existing(TenantPath place) throws Failure {
    return store.tenant(place.tenant()).orElseThrow(Tenants::unknown);
  }

  private KvSecret secret(int tenant, String path) {
    // The terms first: what is made of older ones than the versions is refused.
    MetadataReader.Known own = terms.ofSecret(tenant, path);
    return new KvSecret(store.secret(tenant, path).orElse(null), own.sequence(), own.terms(),
        terms.ofAll(tenant).terms(), Math.max(store.state().logTime(), Clocks.nanos(clock)));
  }

  private static Failure nothing() {
    return Failure.notFound("there is no such secret");
  }
}
