package io.spike.identity.dev;

import io.spike.api.platform.Platform;
import io.spike.identity.SpiffeId;
import java.util.List;
import java.util.Map;
import java.util.OptionalLong;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;

/**
 * Decides which SPIFFE IDs the development Workload API issues to the callers of one socket: those registered for their
 * process, else their user, else everyone. Changes take effect on open streams immediately. Thread-safe.
 */
public final class Registrations {

  private record Process(long started, List<SpiffeId> ids) {}

  private final Map<Long, Process> byPid = new ConcurrentHashMap<>();
  private final Map<Integer, List<SpiffeId>> byUid = new ConcurrentHashMap<>();
  private final List<Runnable> listeners = new CopyOnWriteArrayList<>();
  private volatile List<SpiffeId> everyone;
  private volatile boolean withdrawn;

  private Registrations(List<SpiffeId> everyone) {
    this.everyone = everyone;
  }

  /** Every caller gets {@code ids}, unless registered otherwise; none at all is allowed. */
  public static Registrations everyone(SpiffeId... ids) {
    return new Registrations(List.of(ids));
  }

  /** From now on, every caller not registered otherwise gets {@code ids}. */
  public void setEveryone(SpiffeId... ids) {
    everyone = List.of(ids);
    notifyListeners();
  }

  /**
   * Registers {@code ids} for a running process, but not for a later one with the same PID.
   *
   * @throws IllegalArgumentException if there is no such process
   */
  public void registerPid(long pid, SpiffeId... ids) {
    requireAttestation();
    OptionalLong started = CallingProcess.startTimeOf(pid);
    if (started.isEmpty()) {
      throw new IllegalArgumentException("there is no process " + pid + " to register");
    }
    byPid.put(pid, new Process(started.getAsLong(), List.of(ids)));
    notifyListeners();
  }

  /** Forgets a process. */
  public void unregisterPid(long pid) {
    byPid.remove(pid);
    notifyListeners();
  }

  /** All processes of a user get {@code ids}, unless registered by process. */
  public void registerUid(int uid, SpiffeId... ids) {
    requireAttestation();
    byUid.put(uid, List.of(ids));
    notifyListeners();
  }

  /** Withdraws all identities, as if there were no registrations, until {@link #grant()}. */
  public void withdraw() {
    withdrawn = true;
    notifyListeners();
  }

  /** Ends {@link #withdraw()}. */
  public void grant() {
    withdrawn = false;
    notifyListeners();
  }

  List<SpiffeId> of(CallingProcess caller) {
    if (withdrawn) {
      return List.of();
    }
    Process process = byPid.get(caller.pid());
    if (process != null && process.started == caller.started()) {
      return process.ids;
    }
    return byUid.getOrDefault(caller.uid(), everyone);
  }

  void onChange(Runnable listener) {
    listeners.add(listener);
  }

  void removeListener(Runnable listener) {
    listeners.remove(listener);
  }

  private void notifyListeners() {
    for (Runnable listener : listeners) {
      listener.run();
    }
  }

  private static void requireAttestation() {
    if (!Platform.CURRENT.isLinux()) {
      throw new UnsupportedOperationException("only Linux identifies callers; use one socket per identity");
    }
  }
}
