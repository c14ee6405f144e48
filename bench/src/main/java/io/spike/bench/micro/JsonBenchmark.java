package io.spike.bench.micro;

import io.spike.api.GetSecretRequest;
import io.spike.api.PutSecretRequest;
import io.spike.api.SecretValues;
import io.spike.api.Validation;
import io.spike.api.wire.BadMessageException;
import io.spike.api.wire.SecretCodecs;
import io.spike.api.wire.ValuesJson;
import java.util.Map;
import org.openjdk.jmh.annotations.Benchmark;
import org.openjdk.jmh.annotations.Scope;
import org.openjdk.jmh.annotations.State;
import org.openjdk.jmh.infra.Blackhole;

/**
 * JSON handling. One operation parses, validates and converts a 256-byte put request; parses a get request; or encodes
 * its response.
 */
@State(Scope.Benchmark)
public class JsonBenchmark {

  private byte[] body = SecretCodecs.PUT_REQUEST.encode(
      new PutSecretRequest("tenants/acme/" + Samples.path(0), SecretValues.of(Map.of("password", Samples.password()))));
  private byte[] getRequest = SecretCodecs.GET_REQUEST
      .encode(new GetSecretRequest("tenants/acme/" + Samples.path(0), 0));
  private byte[] value = Samples.value();

  @Benchmark
  public byte[] parsePut(Blackhole hole) throws BadMessageException {
    PutSecretRequest sent = SecretCodecs.PUT_REQUEST.decode(body);
    try (SecretValues values = sent.values()) {
      hole.consume(Validation.secretPath(sent.path()));
      hole.consume(Validation.keyNames(values));
      return ValuesJson.encode(values);
    }
  }

  @Benchmark
  public GetSecretRequest parseGet() throws BadMessageException {
    return SecretCodecs.GET_REQUEST.decode(getRequest);
  }

  @Benchmark
  public byte[] answerGet() {
    return SecretCodecs.encodeGetAnswer(value);
  }
}
