package io.spike.nexus.incident;

import io.spike.api.Reason;
import io.spike.nexus.access.Principal;
import io.spike.nexus.access.Scope;
import io.spike.nexus.call.Failure;
import io.spike.store.crypto.Crypto;
import java.time.Duration;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.concurrent.CancellationException;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.regex.Pattern;

/**
 * Runs scans in the background, so that each request stays short. A client repeats its request with the job's ID; a node
 * that does not know the ID starts the work itself. Thread-safe.
 */
final class ScanJobs implements AutoCloseable {

  /** Less than a client's timeout for one attempt. */
  private static final Duration WAIT = Duration.ofSeconds(3);
  /** For a job whose client has stopped asking. Also bounds how long a result outlasts a permission or a tenant's keys. */
  private static final Duration IDLE_LIFETIME = Duration.ofSeconds(20);
  private static final int MAX_UNFINISHED_PER_TENANT = 8;
  private static final int MAX_RESULTS_PER_TENANT = 16;
  private static final Pattern ID = Pattern.compile("[0-9a-f]{16}");

  /** So that only one job of each tenant waits for the next. */
  private final Map<String, Semaphore> turns = new ConcurrentHashMap<>();
  /** Leaves processors for requests. The cluster's own administrators and auditors do not wait for tenants. */
  private final Semaphore tenantsTurn = new Semaphore(1, true);
  private final Map<Key, Job> jobs = new HashMap<>();
  private final ExecutorService threads = Executors
      .newThreadPerTaskExecutor(Thread.ofPlatform().daemon().name("incident-scan").factory());

  /** @param purpose includes the request's arguments */
  private record Key(String id, String caller, String login, String tenant, Object purpose) {}

  private static final class Job {
    final Future<?> result;
    long lastPoll = System.nanoTime();

    Job(Future<?> result) {
      this.result = result;
    }
  }

  /** The ID in a request's cursor, or a new one if that is empty. */
  static String idOf(String cursor) throws Failure {
    if (!cursor.isEmpty() && !ID.matcher(cursor).matches()) {
      throw Failure.badRequest("after must be the 'next' value from a previous response");
    }
    return cursor.isEmpty() ? HexFormat.of().formatHex(Crypto.random(8)) : cursor;
  }

  /**
   * Starts or joins a job, and waits briefly for its result.
   *
   * @param keepsResult whether further requests will need it
   * @return empty while it is running
   */
  <T> Optional<T> poll(Principal caller, String id, Object purpose, boolean keepsResult, Class<T> type,
      Callable<T> work) throws Exception {
    Key key = new Key(id, caller.toString(), caller.login(), caller.scope().map(Scope::tenant).orElse(""), purpose);
    Job job = join(key, work);
    try {
      T result = type.cast(job.result.get(WAIT.toMillis(), TimeUnit.MILLISECONDS));
      if (!keepsResult) {
        forget(key);
      }
      return Optional.of(result);
    } catch (TimeoutException _) {
      return Optional.empty();
    } catch (ExecutionException e) {
      forget(key);
      throw e.getCause() instanceof Exception cause ? cause : e;
    } catch (CancellationException _) {
      throw Failure.notReady(Reason.LAGGING, "the scan was canceled; retry");
    }
  }

  private synchronized Job join(Key key, Callable<?> work) throws Failure {
    Job job = jobs.get(key);
    if (job == null) {
      if (jobs.entrySet().stream().filter(each -> each.getKey().tenant.equals(key.tenant))
          .filter(each -> !each.getValue().result.isDone()).count() >= MAX_UNFINISHED_PER_TENANT) {
        throw Failure.notReady(Reason.OVERLOADED, "too many incidents are being scanned; the limit is "
            + MAX_UNFINISHED_PER_TENANT + " for each tenant; retry later");
      }
      dropOldResults(key.tenant);
      job = new Job(threads.submit(() -> runInTurn(key.tenant, work)));
      jobs.put(key, job);
    }
    job.lastPoll = System.nanoTime();
    return job;
  }

  /** A client whose result is gone starts its scan again. */
  private void dropOldResults(String tenant) {
    List<Key> finished = jobs.entrySet().stream()
        .filter(each -> each.getKey().tenant.equals(tenant) && each.getValue().result.isDone())
        .sorted(Comparator.comparingLong(each -> each.getValue().lastPoll)).map(Map.Entry::getKey).toList();
    finished.stream().limit(Math.max(0, finished.size() - MAX_RESULTS_PER_TENANT)).forEach(jobs::remove);
  }

  private Object runInTurn(String tenant, Callable<?> work) throws Exception {
    Semaphore own = turns.computeIfAbsent(tenant, _ -> new Semaphore(tenant.isEmpty() ? 2 : 1, true));
    Callable<?> next = tenant.isEmpty() ? work : () -> runHolding(tenantsTurn, work);
    return runHolding(own, next);
  }

  private static Object runHolding(Semaphore turn, Callable<?> work) throws Exception {
    turn.acquire();
    try {
      return work.call();
    } finally {
      turn.release();
    }
  }

  private synchronized void forget(Key key) {
    jobs.remove(key);
  }

  /** Drops the jobs that no client waits for. */
  synchronized void expire() {
    jobs.values().removeIf(job -> {
      boolean isIdle = System.nanoTime() - job.lastPoll > IDLE_LIFETIME.toNanos();
      if (isIdle) {
        job.result.cancel(true);
      }
      return isIdle;
    });
  }

  @Override
  public void close() {
    threads.shutdownNow();
  }
}
