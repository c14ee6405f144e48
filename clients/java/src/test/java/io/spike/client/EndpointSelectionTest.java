package io.spike.client;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.net.URI;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.atomic.AtomicBoolean;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class EndpointSelectionTest {

  private static final URI A = URI.create("https://a:1");
  private static final URI B = URI.create("https://b:1");
  private static final URI C = URI.create("https://c:1");

  private final NodeSelector endpoints = new NodeSelector(List.of(A, B, C), true, "east", unused -> {});

  private List<URI> round() {
    Set<URI> tried = new HashSet<>();
    List<URI> order = new java.util.ArrayList<>();
    for (URI next; (next = endpoints.next(tried, false)) != null;) {
      order.add(next);
      tried.add(next);
    }
    return order;
  }

  @Test
  void configuredOrderAppliesWithoutLeader() {
    assertThat(round()).containsExactly(A, B, C);
  }

  @Test
  void leaderIsTriedFirstAndOnce() {
    endpoints.learnLeader("https://c:1");
    assertThat(round()).containsExactly(C, A, B);
  }

  @Test
  void disabledDiscoveryIgnoresLeaderHint() {
    NodeSelector given = new NodeSelector(List.of(B), false, "", unused -> {});
    given.learnLeader("https://c:1");
    assertThat(given.next(Set.of(), false)).isEqualTo(B);
    assertThat(given.next(Set.of(B), false)).isNull();
  }

  @Test
  void leaderOutsideConfiguredAddressesIsTriedFirst() {
    endpoints.learnLeader("https://d:1/");
    assertThat(round()).containsExactly(URI.create("https://d:1"), A, B, C);
  }

  @Test
  void discoveredMembersAreTriedLast() {
    endpoints.learnMembers("https://b:1,nonsense,https://d:1");
    assertThat(round()).containsExactly(A, B, C, URI.create("https://d:1"));
    endpoints.learnMembers("https://b:1");
    assertThat(round()).as("a removed member is forgotten").containsExactly(A, B, C);
  }

  @Test
  void localReadPrefersOwnZone() {
    endpoints.learnLeader("https://a:1");
    endpoints.learnMembers("https://a:1;zone=west,https://b:1;zone=east,https://c:1");
    assertThat(endpoints.next(Set.of(), true)).isEqualTo(B);
    assertThat(endpoints.next(Set.of(), false)).as("a write").isEqualTo(A);
    assertThat(endpoints.next(Set.of(B), true)).isEqualTo(A);
    endpoints.recordFailure(B);
    assertThat(endpoints.next(Set.of(), true)).isEqualTo(A);
  }

  @Test
  void failedLeaderIsTriedLast() {
    endpoints.learnLeader("https://a:1");
    endpoints.recordFailure(A);
    endpoints.learnLeader("https://a:1");
    assertThat(round()).containsExactly(B, C, A);
  }

  /** Many concurrent responses name the leader, even while it is failing. */
  @Test
  @Tag("slow")
  void recoveredLeaderIsTriedFirstAgainDespiteConcurrentLeaderHints() throws Exception {
    AtomicBoolean over = new AtomicBoolean();
    Thread other = Thread.ofPlatform().start(() -> {
      while (!over.get()) {
        endpoints.learnLeader("https://c:1");
      }
    });
    try {
      for (int round = 0; round < 300_000; round++) {
        endpoints.recordFailure(C);
        endpoints.recordResponse(C);
        endpoints.learnLeader("https://c:1");
        assertThat(endpoints.next(Set.of(), false)).isEqualTo(C);
      }
    } finally {
      over.set(true);
      other.join();
    }
  }

  @Test
  void recoveredAddressReturnsToConfiguredOrder() {
    endpoints.recordFailure(A);
    endpoints.recordResponse(A);
    assertThat(round()).containsExactly(A, B, C);
  }

  @Test
  void malformedLeaderHintIsIgnored() {
    endpoints.learnLeader("http://b:1");
    endpoints.learnLeader("::");
    assertThat(round()).containsExactly(A, B, C);
  }

  @ParameterizedTest
  @ValueSource(strings = {"", "a:1", "http://a:1", "https://", "https://a:1/x", "https://u@a:1", "https://a:1?x",
      "h ttps"})
  void parseRejectsAnythingButHttpsHostAndPort(String address) {
    assertThatThrownBy(() -> NodeSelector.parse(address)).isInstanceOf(IllegalArgumentException.class)
        .hasMessage("address '" + address + "' is not of the form https://host:port");
  }

  @Test
  void parseAllowsTrailingSlashAndSpaces() {
    assertThat(NodeSelector.parse(" https://a:1/ ")).isEqualTo(A);
  }
}
