package io.spike.nexus;

import static org.assertj.core.api.Assertions.assertThat;

import io.spike.api.endpoint.AuthEndpoints;
import io.spike.api.endpoint.Endpoint;
import io.spike.nexus.api.spike.SpikeRoute;
import io.spike.nexus.reference.Declarations;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

@ExtendWith(SharedCluster.class)
class EndpointRoutesIT {

  @Test
  void nodeServesEveryDeclaredEndpoint(TestCluster cluster) throws Exception {
    List<Endpoint<?, ?>> served = cluster.node(0).spikeApi().routes().stream().<Endpoint<?, ?>>map(SpikeRoute::endpoint)
        .toList();

    // Released constants for the routes of BLOCK and UNBLOCK.
    List<Endpoint<?, ?>> aliases = List.of(AuthEndpoints.BLOCK_LOGIN, AuthEndpoints.UNBLOCK_LOGIN);
    assertThat(served).containsExactlyInAnyOrderElementsOf(
        Declarations.load().endpoints().stream().<Endpoint<?, ?>>map(Declarations.Declared::endpoint)
            .filter(endpoint -> !aliases.contains(endpoint)).toList());
  }
}
