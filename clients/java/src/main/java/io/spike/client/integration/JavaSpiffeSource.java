package io.spike.client.integration;

import io.spiffe.exception.BundleNotFoundException;
import io.spiffe.spiffeid.TrustDomain;
import io.spiffe.svid.x509svid.X509Svid;
import io.spiffe.workloadapi.X509Source;
import io.spike.identity.Identity;
import io.spike.identity.SpiffeId;
import io.spike.identity.SvidSource;
import java.security.cert.X509Certificate;
import java.time.Duration;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.Consumer;

/**
 * Lets the client use an application's java-spiffe {@link X509Source} instead of a second Workload API connection. An
 * {@code X509Source} does not announce rotations, so this class polls it once a second. Closing this source does not close the
 * {@code X509Source}. Thread-safe.
 */
public final class JavaSpiffeSource implements SvidSource {

  private static final System.Logger LOG = System.getLogger(JavaSpiffeSource.class.getName());
  private static final Duration POLL_INTERVAL = Duration.ofSeconds(1);

  private final X509Source source;
  private final List<TrustDomain> federated;
  private final List<Consumer<Identity>> listeners = new CopyOnWriteArrayList<>();
  private final Thread poller = Thread.ofVirtual().name("java-spiffe-source").unstarted(this::poll);
  private volatile Identity current;

  private JavaSpiffeSource(X509Source source, List<TrustDomain> federated) {
    this.source = source;
    this.federated = federated;
    this.current = read(1);
  }

  /**
   * Starts following {@code source}.
   *
   * @param federatedTrustDomains trust domains to trust besides the workload's own, if Nexus is in another one
   * @throws IllegalArgumentException if the source has no bundle for one of the trust domains
   */
  public static JavaSpiffeSource of(X509Source source, String... federatedTrustDomains) {
    var adapter = new JavaSpiffeSource(source, Arrays.stream(federatedTrustDomains).map(TrustDomain::parse).toList());
    for (TrustDomain domain : adapter.federated) {
      if (!adapter.current.bundles().containsKey(domain.getName())) {
        throw new IllegalArgumentException("the X509Source has no bundle for trust domain " + domain.getName()
            + "; federate this workload's registration entry with it");
      }
    }
    adapter.poller.start();
    return adapter;
  }

  private Identity read(long generation) {
    X509Svid svid = source.getX509Svid();
    Map<String, List<X509Certificate>> bundles = new HashMap<>();
    addBundle(bundles, svid.getSpiffeId().getTrustDomain());
    federated.forEach(domain -> addBundle(bundles, domain));
    return new Identity(generation, SpiffeId.parse(svid.getSpiffeId().toString()), svid.getChain(),
        svid.getPrivateKey(), bundles);
  }

  private void addBundle(Map<String, List<X509Certificate>> bundles, TrustDomain domain) {
    try {
      bundles.put(domain.getName(), List.copyOf(source.getBundleForTrustDomain(domain).getX509Authorities()));
    } catch (BundleNotFoundException ignored) {
      // A withdrawn bundle ends the trust in that domain.
    }
  }

  private void poll() {
    boolean failing = false;
    while (true) {
      try {
        Thread.sleep(POLL_INTERVAL);
        Identity next = read(current.generation() + 1);
        if (!next.chain().equals(current.chain()) || !next.bundles().equals(current.bundles())) {
          current = next;
          listeners.forEach(listener -> listener.accept(next));
        }
        failing = false;
      } catch (InterruptedException ignored) {
        return;
      } catch (RuntimeException e) {
        if (!failing) {
          LOG.log(System.Logger.Level.WARNING, "cannot read the X509Source; using the last SVID until it expires", e);
        }
        failing = true;
      }
    }
  }

  @Override
  public Identity current() {
    return current;
  }

  @Override
  public void onChange(Consumer<Identity> listener) {
    listeners.add(listener);
  }

  @Override
  public void removeListener(Consumer<Identity> listener) {
    listeners.remove(listener);
  }

  @Override
  public void close() {
    poller.interrupt();
  }
}
