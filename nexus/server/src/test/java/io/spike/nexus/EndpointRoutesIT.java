package io.spike.nexus;

import static org.assertj.core.api.Assertions.assertThat;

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

    assertThat(served).containsExactlyInAnyOrderElementsOf(
        Declarations.load().endpoints().stream().<Endpoint<?, ?>>map(Declarations.Declared::endpoint).toList());
  }
}
