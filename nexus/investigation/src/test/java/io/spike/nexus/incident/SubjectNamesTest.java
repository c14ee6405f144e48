package io.spike.nexus.incident;

import static org.assertj.core.api.Assertions.assertThat;

import io.spike.store.incident.IncidentChange.Opening;
import io.spike.store.incident.IncidentChange.SubjectType;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class SubjectNamesTest {

  @ParameterizedTest
  @CsvSource(delimiter = '|', textBlock = """
      ADDRESS   | ann@example.org                             | ann@example.org
      ADDRESS   | Lee; Ann                                    | Lee, Ann
      LOGIN     | tenants/shop/sso:ann@example.org            | ann@example.org
      LOGIN     | approle:deploy                              | approle:deploy
      SPIFFE_ID | spiffe://spike.ist/people/ann               | people/ann
      SPIFFE_ID | spiffe://spike.ist/people/ann_40example.org | ann@example.org
      PATH      | ''                                          | whoever has the leaked value
      """)
  void shortensSubject(SubjectType type, String subject, String expected) {
    assertThat(SubjectNames.of(new Opening(type, subject, 0, 0, 0, 0))).isEqualTo(expected);
  }
}
