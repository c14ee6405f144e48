package io.spike.nexus.move;

import static org.assertj.core.api.Assertions.assertThat;

import io.spike.store.log.LogPosition;
import io.spike.store.move.ExportSource;
import org.junit.jupiter.api.Test;

/** Marks are stored in the log, so their text must never change. */
class ImportMarkTest {

  private static final String STORED = "export 1.43 of source 2c70e12b7a0646f92279f427c7b38e73";
  private static final ImportMark MARK = ImportMark
      .of(new ExportSource("key", "", new LogPosition(1, 43), 1, "acme", new byte[0]));

  @Test
  void textMatchesStoredForm() {
    assertThat(MARK.appendTo("")).isEqualTo(STORED);
    assertThat(ImportMark.parse("delete; " + STORED)).contains(MARK);
  }

  @Test
  void authorInFileCannotSupplyMark() {
    assertThat(ImportMark.parse(MARK.appendTo("by x; " + STORED.replace("1.43", "9.9")))).contains(MARK);
  }
}
