package io.spike.cli;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.spike.api.EmptyAnswer;
import io.spike.api.ErrorCode;
import io.spike.api.endpoint.AuditEndpoints;
import io.spike.api.endpoint.AuthEndpoints;
import io.spike.api.endpoint.CipherEndpoints;
import io.spike.api.endpoint.Endpoint;
import io.spike.api.endpoint.IncidentEndpoints;
import io.spike.api.endpoint.MountEndpoints;
import io.spike.api.endpoint.OperatorEndpoints;
import io.spike.api.endpoint.PolicyEndpoints;
import io.spike.api.endpoint.RotationEndpoints;
import io.spike.api.endpoint.SecretEndpoints;
import io.spike.api.endpoint.TenantEndpoints;
import io.spike.api.wire.BadMessageException;
import io.spike.api.wire.Codec;
import io.spike.api.wire.Codecs;
import io.spike.api.wire.RawJson;
import java.lang.reflect.Field;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Rejects a stub of {@link FakeNexus} that the server's endpoints and codecs cannot produce. A stub may omit fields.
 * {@link FakeNexusContractIT} checks that a real node gives such responses in the situations that the stubs stand for.
 */
final class StubContract {

  private static final List<Endpoint<?, ?>> ENDPOINTS = Stream
      .of(AuditEndpoints.class, AuthEndpoints.class, CipherEndpoints.class,
          IncidentEndpoints.class, MountEndpoints.class, OperatorEndpoints.class, PolicyEndpoints.class,
          RotationEndpoints.class,
          SecretEndpoints.class, TenantEndpoints.class)
      .flatMap(table -> Stream.of(table.getFields())).filter(field -> field.getType() == Endpoint.class)
      .<Endpoint<?, ?>>map(StubContract::endpointIn).toList();
  /** A codec may omit these values. */
  private static final Set<String> DEFAULTS = Set.of("null", "\"\"", "0", "false", "[]", "{}");

  private StubContract() {}

  private static Endpoint<?, ?> endpointIn(Field field) {
    try {
      return (Endpoint<?, ?>) field.get(null);
    } catch (IllegalAccessException e) {
      throw new IllegalStateException(e);
    }
  }

  static void check(String request, int status, byte[] body) {
    String target = request.replaceFirst("(?s)( |\\?(?!action=)).*", "");
    List<Endpoint<?, ?>> endpoints = ENDPOINTS.stream().filter(each -> each.target().equals(target)).toList();
    assertThat(endpoints).as("endpoints at %s", target).isNotEmpty();
    if (body.length == 0 || body[0] != '{')
      return;
    try {
      if (status != 200) {
        ErrorCode code = Codecs.of(EmptyAnswer.class).decode(body).err();
        if (code != null)
          assertThat(status).as("status of %s", code).isEqualTo(code.status());
        return;
      }
      for (Endpoint<?, ?> endpoint : endpoints) {
        if (endpoint.responseContentType().equals("application/json"))
          assertFieldsExist(target + " ", RawJson.parse(body), RawJson.parse(reencode(endpoint.responseCodec(), body)));
      }
    } catch (BadMessageException e) {
      throw new AssertionError("the stub for " + target + " is not a valid response", e);
    }
  }

  private static <T> byte[] reencode(Codec<T> codec, byte[] body) throws BadMessageException {
    return codec.encode(codec.decode(body));
  }

  private static void assertFieldsExist(String path, RawJson stub, @Nullable RawJson real) {
    if (DEFAULTS.contains(new String(stub.bytes(), UTF_8)))
      return;
    if (real == null)
      throw new AssertionError("a node does not send " + path);
    if (stub.isObject()) {
      Map<String, RawJson> members = real.members();
      stub.members().forEach((name, value) -> assertFieldsExist(path + "." + name, value, members.get(name)));
    } else if (stub.isArray()) {
      Iterator<RawJson> elements = real.elements().iterator();
      stub.elements().forEach(element -> assertFieldsExist(path + "[]", element, elements.next()));
    }
  }
}
