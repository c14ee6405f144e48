package io.spike.spring;

import static java.util.stream.Collectors.joining;
import static org.assertj.core.api.Assertions.assertThat;

import java.util.Map;
import java.util.Random;
import org.junit.jupiter.api.Test;
import org.springframework.boot.context.properties.bind.Binder;
import org.springframework.core.env.MapPropertySource;
import org.springframework.core.env.StandardEnvironment;

class PlaceholdersTest {

  private static final String[] PIECES = {"${", "$", "{", "}", "\\", ":", "a"};

  @Test
  void springReadsBackAnyEscapedText() {
    Random random = new Random(1);
    StandardEnvironment environment = new StandardEnvironment();
    for (int i = 0; i < 2000; i++) {
      String text = random.ints(1 + random.nextInt(10), 0, PIECES.length).mapToObj(piece -> PIECES[piece])
          .collect(joining());
      environment.getPropertySources()
          .addFirst(new MapPropertySource("secret", Map.of("value", Placeholders.escape(text), "alias", "${value}")));

      assertThat(environment.getProperty("value")).isEqualTo(text);
      assertThat(Binder.get(environment).bind("alias", String.class).get()).isEqualTo(text);
    }
  }
}
