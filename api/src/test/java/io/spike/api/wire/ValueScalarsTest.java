package io.spike.api.wire;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

/** Values are compared by their text, however a client nested, typed or escaped them. */
class ValueScalarsTest {

  private static List<String> scalars(String json) {
    List<String> found = new ArrayList<>();
    ValuesJson.forEachScalar(json.replace('\'', '"').getBytes(UTF_8),
        (key, text) -> found.add(key + "=" + new String(text, UTF_8)));
    return found;
  }

  @Test
  void nestedJsonScalarsAreListedUnderTheirTopLevelKey() {
    assertThat(scalars("{'a':'\\u0041/','db':{'pins':[1234,{'x':'y'}],'tls':true,'none':{}},'n':null,'z':1.50}"))
        .containsExactly("a=A/", "db=1234", "db=y", "z=1.50");
    assertThat(scalars("null")).isEmpty();
  }

  @Test
  void scalarsHaveInnermostName() {
    List<String> names = new ArrayList<>();
    ValuesJson.forEachScalar("{'a':1,'db':{'pins':[2,{'x':3},4],'y':5},'z':[6]}".replace('\'', '"').getBytes(UTF_8),
        (key, name, text) -> names.add(key + "." + name));
    assertThat(names).containsExactly("a.a", "db.pins", "db.x", "db.pins", "db.y", "z.z");
  }
}
