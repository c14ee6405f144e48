package io.spike.nexus.journal;

import static org.assertj.core.api.Assertions.assertThat;

import io.spike.store.audit.AccessRecord;
import java.util.List;
import org.junit.jupiter.api.Test;

class AuditRecordBatchTest {

  private static AccessRecord read(String actor, long time) {
    return new AccessRecord(actor, "secret get", "db", "policy p version 1", "10.0.0.1", "r" + time, time, "", 1, 1,
        time);
  }

  private static List<byte[]> frame(boolean folds) throws Exception {
    AuditRecordBatch frame = new AuditRecordBatch(folds);
    for (int i = 1; i <= 30; i++) {
      frame.add(read("spiffe://a/b", i).encode());
    }
    frame.add(read("spiffe://a/other", 31).encode());
    return frame.records();
  }

  @Test
  void identicalRecordsBeyondTenAreAggregatedWithoutRenumbering() throws Exception {
    List<byte[]> folded = frame(true);
    assertThat(folded).hasSize(31);
    assertThat(AccessRecord.decode(folded.get(9))).isEqualTo(read("spiffe://a/b", 10));
    AccessRecord others = AccessRecord.decode(folded.get(10));
    assertThat(others.count()).isEqualTo(20);
    assertThat(others.time()).isEqualTo(11);
    assertThat(others.lastTime()).isEqualTo(30);
    assertThat(others.request()).isEqualTo("r11");
    assertThat(folded.subList(11, 30)).allSatisfy(record -> assertThat(record).isEmpty());
    assertThat(AccessRecord.decode(folded.get(30))).isEqualTo(read("spiffe://a/other", 31));
  }

  @Test
  void readsByDifferentUsersAreNeverAggregatedTogether() throws Exception {
    AuditRecordBatch frame = new AuditRecordBatch(true);
    for (int i = 1; i <= 30; i++) {
      frame.add(new AccessRecord("spiffe://a/b", "secret get", "db", "role r", "", "r" + i, i, "", 1, 1, i, "",
          "idp:user" + i % 2).encode());
    }
    assertThat(frame.records()).map(AccessRecord::decode).filteredOn(record -> record.count() > 1)
        .extracting(record -> record.login() + " " + record.count()).containsExactly("idp:user1 5", "idp:user0 5");
  }

  @Test
  void disabledAggregationKeepsEveryRecord() throws Exception {
    assertThat(frame(false)).hasSize(31)
        .allSatisfy(record -> assertThat(AccessRecord.decode(record).count()).isEqualTo(1));
  }
}
