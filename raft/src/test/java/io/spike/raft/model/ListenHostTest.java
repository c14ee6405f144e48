package io.spike.raft.model;

import static org.assertj.core.api.Assertions.assertThat;

import java.net.InetAddress;
import java.net.UnknownHostException;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class ListenHostTest {

  @ParameterizedTest
  @ValueSource(strings = {"127.0.0.1", "localhost", "::1"})
  void loopbackHostIsUsedAsBindAddress(String host) {
    assertThat(ListenHost.of(host)).isEqualTo(host);
  }

  @Test
  void nonLocalAddressBindsAllInterfaces() {
    assertThat(ListenHost.of("192.0.2.1")).as("a documentation address, as if behind NAT")
        .isEqualTo("0.0.0.0");
  }

  @Test
  void ownHostnameResolvingToLoopbackBindsAllInterfaces() throws UnknownHostException {
    InetAddress own = InetAddress.getLocalHost();
    assertThat(ListenHost.of(own.getHostName())).isEqualTo(own.isLoopbackAddress() ? "0.0.0.0" : own.getHostName());
  }
}
