package io.spike.nexus.api.spike;

import io.spike.api.BatchRequest;
import io.spike.api.BatchResponse;
import io.spike.api.endpoint.SecretEndpoints;
import io.spike.nexus.http.HttpRequest;
import io.spike.nexus.http.HttpResponse;
import io.spike.nexus.http.Route;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** The HTTP route that carries many requests about secrets. It needs no permission and no record, because each of them has its own. */
public final class BatchRoutes {

  private record Batch(HttpRequest carrier, BatchRequest request) implements AutoCloseable {
    @Override
    public void close() {
      request.close();
    }
  }

  private BatchRoutes() {}

  public static List<SpikeRoute<?>> of() {
    Route.RequestReader<BatchRequest> reader = Route.bodyReader(SecretEndpoints.BATCH.requestCodec()::decode);
    return List.of(SpikeRoute
        .httpRequestRoute(SecretEndpoints.BATCH, (in, variables) -> new Batch(in, reader.read(in, variables)),
            (_, batch) -> run(batch))
        .validatedBy(batch -> validationError(batch.request.requests())));
  }

  private static HttpResponse run(Batch batch) throws InterruptedException {
    try (BatchResponse response = batch.carrier.runBatch(batch.request)) {
      return new HttpResponse(200, SecretEndpoints.BATCH.responseContentType(),
          SecretEndpoints.BATCH.responseCodec().encode(response), null);
    }
  }

  private static @Nullable String validationError(List<BatchRequest.Item> items) {
    if (items.isEmpty() || items.size() > BatchRequest.MAX_REQUESTS) {
      return "a batch must have 1 to " + BatchRequest.MAX_REQUESTS + " requests, not " + items.size();
    }
    return items.stream().allMatch(item -> SecretEndpoints.isBatched(item.route()))
        ? null
        : "a batch can only hold requests about single secrets or a tenant's configuration; send other requests alone";
  }
}
