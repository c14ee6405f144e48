package io.spike.identity.dns;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.catchThrowable;

import java.net.InetAddress;
import java.net.URI;
import java.net.UnknownHostException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.locks.LockSupport;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class HostAddressesTest {

  private static final String NAME = "nexus.test";

  private final AtomicLong nanos = new AtomicLong();
  private volatile HostAddresses.Resolver dns = unused -> InetAddress.getAllByName("127.0.0.2");
  private HostAddresses hosts = new HostAddresses(name -> dns.lookUp(name), nanos::get, Path.of("missing"));

  private String resolveLater() throws UnknownHostException, InterruptedException {
    nanos.addAndGet(Duration.ofMillis(100).toNanos());
    return hosts.resolve(NAME, Duration.ofMinutes(1)).getFirst().getHostAddress();
  }

  /** Returns once a lookup has used {@code next}, which the start of another lookup shows. */
  private void changeDns(HostAddresses.Resolver next) {
    AtomicInteger lookups = new AtomicInteger();
    dns = name -> {
      lookups.incrementAndGet();
      return next.lookUp(name);
    };
    for (int seen = 0; seen < 2; seen++) {
      nanos.addAndGet(Duration.ofMillis(100).toNanos());
      while (lookups.get() == seen) {
        hosts.prefetch(NAME);
        LockSupport.parkNanos(1000);
      }
    }
  }

  private HostAddresses.Resolver failing(String message, int seconds) {
    return name -> {
      nanos.addAndGet(Duration.ofSeconds(seconds).toNanos());
      throw new UnknownHostException(name + ": " + message);
    };
  }

  @BeforeEach
  void resolveOnce() throws Exception {
    assertThat(resolveLater()).isEqualTo("127.0.0.2");
  }

  @Test
  void newAddressReplacesKnownOne() throws Exception {
    changeDns(unused -> InetAddress.getAllByName("127.0.0.3"));
    assertThat(resolveLater()).isEqualTo("127.0.0.3");
  }

  @Test
  void outageKeepsKnownAddress() throws Exception {
    changeDns(failing("Temporary failure in name resolution", 0));
    assertThat(resolveLater()).isEqualTo("127.0.0.2");
  }

  @Test
  void deletedNameIsForgotten() {
    changeDns(failing("Name or service not known", 0));
    assertThatThrownBy(this::resolveLater).hasMessage("nexus.test cannot be resolved in DNS");
  }

  /** glibc reports the error of the last source that it tried, also if the DNS server is down. */
  @ParameterizedTest
  @CsvSource({"files dns myhostname, true", "dns files, true", "files dns, false",
      "files mdns4_minimal [NOTFOUND=return] dns # not myhostname, false"})
  void negativeResultOfOtherSourceKeepsKnownAddress(String sources, boolean isKept, @TempDir Path directory)
      throws Exception {
    hosts = new HostAddresses(name -> dns.lookUp(name), nanos::get,
        Files.writeString(directory.resolve("nsswitch.conf"), "#hosts: dns\nhosts:  " + sources + "\nrpc: files\n"));
    resolveOnce();
    changeDns(failing("Name or service not known", 0));
    assertThat(catchThrowable(this::resolveLater) == null).isEqualTo(isKept);
  }

  @Test
  void negativeResultAfterLostQueryKeepsKnownAddress() throws Exception {
    changeDns(failing("Name or service not known", 5));
    assertThat(resolveLater()).isEqualTo("127.0.0.2");
  }

  @Test
  void hangingLookupBlocksOnePlatformThreadAndNoCaller() throws Exception {
    BlockingQueue<Thread> blocked = new LinkedBlockingQueue<>();
    CompletableFuture<InetAddress[]> result = new CompletableFuture<>();
    dns = unused -> {
      blocked.add(Thread.currentThread());
      return result.join();
    };
    try {
      for (int i = 0; i < 100; i++) {
        assertThat(resolveLater()).isEqualTo("127.0.0.2");
      }
      assertThat(blocked.take().isVirtual()).isFalse();
      assertThat(blocked).isEmpty();
      assertThatThrownBy(() -> hosts.resolve("new.test", Duration.ofMillis(1)))
          .isInstanceOf(UnknownHostException.class);
    } finally {
      result.complete(new InetAddress[0]);
    }
  }

  @Test
  void addressReplacesOnlyHostOfUrl() throws Exception {
    assertThat(ResolvingHttpClient.withHost(URI.create("https://a.test/v1/a%2Fb?c=%26"), InetAddress.getByName("::1")))
        .hasToString("https://[0:0:0:0:0:0:0:1]/v1/a%2Fb?c=%26");
  }
}
