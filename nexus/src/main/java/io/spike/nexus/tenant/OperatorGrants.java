package io.spike.nexus.tenant;

import io.spike.nexus.access.Authorizer;
import io.spike.nexus.call.Call;
import io.spike.nexus.call.Failure;
import io.spike.nexus.call.Result;
import io.spike.nexus.log.Await;
import io.spike.nexus.log.Clocks;
import io.spike.nexus.log.Reader;
import io.spike.nexus.log.Writer;
import io.spike.store.EventStore;
import io.spike.store.entry.Entry;
import io.spike.store.log.LogPosition;
import io.spike.store.log.LogState;
import io.spike.store.projection.OpenedDescriptor;
import io.spike.store.proposal.Outcome;
import io.spike.store.proposal.Mutation;
import io.spike.store.tenant.Tenant;
import io.spike.store.tenant.TenantEvent;
import io.spike.store.tenant.TenantPath;
import io.spike.store.tenant.TenantSetting;
import io.spike.store.tenant.TenantSettings;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * Tenants that are closed to operators, and the grants by which these get in all the same: each has a reason and an end, and is an
 * entry. Thread-safe.
 */
public final class OperatorGrants implements Authorizer.TenantLookup {

  /** The longest that one lasts. */
  public static final Duration LONGEST = Duration.ofHours(24);

  private static final int SYSTEM = 0;
  private static final int MAX_SHOWN = 100;

  private final EventStore store;
  private final Reader reader;
  private final Writer writer;
  private final InstantSource clock;

  /** Of this store. */
  public OperatorGrants(EventStore store, Reader reader, Writer writer, InstantSource clock) {
    this.store = store;
    this.reader = reader;
    this.writer = writer;
    this.clock = clock;
  }

  /**
   * One that was given.
   *
   * @param position of its entry
   * @param time when
   * @param until when it ends by itself; not after {@code time} for one that ended the one before
   * @param actor SPIFFE ID of who took it
   * @param reason in their words
   */
  public record Grant(LogPosition position, Instant time, Instant until, String actor, String reason) {}

  @Override
  public Optional<Integer> number(String name) {
    return store.tenant(name);
  }

  /** A grant ends by the later of the log's time and this node's clock, so that none of them prolongs it. */
  @Override
  public boolean isClosedToOperators(String path) {
    LogState state = store.state();
    return TenantPath.find(path).filter(place -> !place.tenant().isEmpty())
        .flatMap(place -> store.tenant(place.tenant()))
        .map(state.tenants()::get).map(Tenant::settings)
        .filter(settings -> settings.is(TenantSetting.CLOSED_TO_OPERATOR)
            && settings.get(TenantSetting.GRANTED_UNTIL) <= Math.max(state.logTime(), Clocks.nanos(clock)))
        .isPresent();
  }

  /**
   * Gives superusers the values of a tenant.
   *
   * @param time how long from now; none to end the grant that there is
   */
  public Result<List<Grant>> give(Call call, String name, String reason, Duration time) throws Exception {
    reader.confirm(call.deadline());
    int number = store.tenant(name).orElseThrow(Tenants::unknown);
    long until = time.isZero() ? 0 : Math.max(store.state().logTime(), Clocks.nanos(clock)) + time.toNanos();
    Mutation mutation = Mutation.because(reason, name,
        new TenantEvent.TenantChanged(number, TenantSettings.of(TenantSetting.GRANTED_UNTIL, until)));
    Outcome.Accepted accepted = writer.write(call.requestId(), List.of(mutation), call.deadline(),
        view -> new Writer.Authorized(SYSTEM, call.rights().on(view)));
    call.isDoneByEntry();
    Await.on(store.await(accepted.sequence()), call.deadline());
    return new Result<>(grant(store.log().requireEntry(accepted.sequence())).stream().toList(),
        new LogPosition(accepted.clusterEpoch(), accepted.sequence()));
  }

  /** The newest that were given, newest first. */
  public Result<List<Grant>> all(Call call, String name) throws Exception {
    // Whoever may see the whole tenant may see any secret in it.
    call.rights().requireWithin("tenants/" + name + "/-");
    return reader.read(call, view -> {
      Tenant tenant = view.state().tenants().get(store.tenant(name).orElseThrow(Tenants::unknown));
      if (tenant == null) {
        throw Tenants.unknown();
      }
      List<Grant> grants = new ArrayList<>();
      for (long sequence = tenant.last(); sequence != 0 && grants.size() < MAX_SHOWN;) {
        Entry entry = store.log().requireEntry(sequence);
        grant(entry).ifPresent(grants::add);
        sequence = entry.header().previous();
      }
      return grants;
    });
  }

  private Optional<Grant> grant(Entry entry) {
    if (!(entry.event() instanceof TenantEvent.TenantChanged changed)
        || !changed.changes().values().containsKey(TenantSetting.GRANTED_UNTIL)) {
      return Optional.empty();
    }
    Optional<OpenedDescriptor> said = store.descriptor(entry.header().sequence());
    Instant time = Clocks.instant(entry.header().logTime());
    long until = changed.changes().get(TenantSetting.GRANTED_UNTIL);
    return Optional.of(new Grant(new LogPosition(entry.header().clusterEpoch(), entry.header().sequence()), time,
        until == 0 ? time : Clocks.instant(until), said.map(OpenedDescriptor::actor).orElse(""),
        said.map(OpenedDescriptor::reason).orElse("")));
  }

  /** Throws where a superuser would open a tenant that is closed to him. */
  static void requireOwn(Call call) throws Exception {
    if (call.principal().scope().isEmpty()) {
      throw Failure.badRequest(
          "a tenant is opened to operators by its own pilot alone; 'spike tenant break-glass' asks for a time");
    }
  }
}
