package io.spike.cli.audit;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.spike.api.CredentialPlace;
import io.spike.api.Incident;
import io.spike.api.IncidentChecklist;
import io.spike.api.IncidentItem;
import io.spike.api.IncidentItem.State;
import java.io.ByteArrayOutputStream;
import java.io.PrintStream;
import java.util.List;
import org.junit.jupiter.api.Test;

class ChecklistPrinterTest {

  private static IncidentItem item(String id, String kind, String name, State state, String basis) {
    return new IncidentItem(id, kind, name, state, "detail", List.of("command " + id), "", false, "", 0, null, null, 0,
        List.of(), basis, null);
  }

  private static CredentialPlace place(String path, String key, String field) {
    return new CredentialPlace(path, 1, key, field, "", 0, 0, 0, false, false);
  }

  private static String print(List<IncidentItem> items, List<IncidentItem> credentials) {
    ByteArrayOutputStream out = new ByteArrayOutputStream();
    Incident incident = new Incident("1", "ann@example.org", "address", null, null, null, null, 1, 0, 0, 0, 0, null,
        false, null, null);
    new ChecklistPrinter(new PrintStream(out, true, UTF_8), incident, new IncidentChecklist(items, credentials), false)
        .print(false);
    return out.toString(UTF_8);
  }

  @Test
  void listsEachCredentialOnceAndOmitsFinishedRows() {
    IncidentItem replaced = item("c2", "credential", "MAIL_KEY", State.REPLACED, "");
    List<IncidentItem> items = List.of(item("i1", "login", "sso:ann", State.RESOLVED, IncidentItem.EVIDENCE),
        item("i2", "secret", "web", State.EXPOSED, "").with(List.of(), true), replaced,
        item("i3", "later-kind", "thing", State.UNKNOWN, ""));
    List<IncidentItem> credentials = List.of(item("c1", "credential", "STRIPE_KEY", State.EXPOSED, "")
        .with(List.of(place("web", ".env", "STRIPE_KEY"), place("billing", "key", "")), false), replaced,
        item("c3", "credential", "DEV_PASSWORD", State.RESOLVED, IncidentItem.ACCEPTED));

    assertThat(print(items, credentials)).isEqualTo("""
        Incident 1 about ann@example.org is open: 1 exposed, 1 replaced, 1 unknown, 1 resolved, 1 accepted risk.

        Access to end: 1 of 1 resolved

        Credentials to replace: 0 of 3 resolved, 1 accepted risk
          c1  exposed   STRIPE_KEY
              in web#.env:STRIPE_KEY
              in billing#key
              detail
              command c1
          c2  replaced  MAIL_KEY
              detail

        Things to review: 0 of 1 resolved
          i3  unknown   later-kind thing
              detail
              command i3

        Next steps:
          Run each row's command, then see what is left: spike incident get 1
          Revoke the replaced values, then confirm: spike incident resolve 1 --replaced --reason REASON
        """);
  }

  @Test
  void olderNodesAcceptedRisksAreCountedFromItems() {
    assertThat(print(List.of(item("i1", "secret", "web", State.EXPOSED, ""),
        item("i2", "copy", "dev", State.RESOLVED, IncidentItem.ACCEPTED)), List.of()))
        .contains("1 exposed, 0 resolved, 1 accepted risk.", "Credentials to replace: 0 of 2 resolved", "secret web");
  }

  @Test
  void nameCannotForgeCommand() {
    IncidentItem credential = item("c1", "credential", "a\nforged", State.EXPOSED, "")
        .with(List.of(place("web", "b\nforged", "")), false);
    assertThat(print(List.of(), List.of(credential))).contains("a\\nforged", "b\\nforged");
  }
}
