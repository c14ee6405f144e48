package io.spike.api.text;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class TemplateTest {

  @ParameterizedTest
  @CsvSource(delimiter = '>', quoteCharacter = '`', textBlock = """
      pg://app:{{p|url}}@db     > pg://app:a%22%7B%7Bb%7Craw%7D%7D@db
      {"p":{{ p | json }}}      > {"p":"a\\"{{b|raw}}"}
      p: [{{shop/db:p|yaml}}]   > p: ["a\\"{{b|raw}}"]
      {{{p|raw}}}               > {a"{{b|raw}}}
      {{{{ .Labels }} {{p|raw}} > {{ .Labels }} a"{{b|raw}}
      """)
  void referencesAreFilledOnce(String template, String expected) {
    assertThat(Template.parse(template).render(_ -> "a\"{{b|raw}}")).isEqualTo(expected);
  }

  @ParameterizedTest
  @ValueSource(strings = {"hunter2 {{p}}", "hunter2 {{p|base64}}", "hunter2 {{", "hunter2: \"{{p|json}}\"",
      "hunter2: '{{p|yaml}}'", "hunter2: pg://u:{{p|yaml}}@db", "hunter2: Bearer {{p|yaml}}", "hunter2: u:{{p|yaml}}"})
  void mistakeNamesLineWithoutQuotingIt(String line) {
    assertThatThrownBy(() -> Template.parse("first\n" + line)).isInstanceOf(IllegalArgumentException.class)
        .hasMessageStartingWith("line 2: ").hasMessageNotContaining("hunter2");
  }

  @Test
  void bracesInPasswordsAreNoReferences() {
    assertThat(List.of("a{{b", "{{%$}}", "{\"a\":{\"b\":1}}")).noneMatch(Template::hasReference);
    assertThat(List.of("{{p|url}}", "{{p}}", "{{p|ulr}}", "{{my key|raw}}")).allMatch(Template::hasReference);
  }
}
