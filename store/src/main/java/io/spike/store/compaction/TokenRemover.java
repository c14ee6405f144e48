package io.spike.store.compaction;

import io.spike.store.log.LogStore;
import io.spike.store.log.StoredEntry;
import io.spike.store.segment.CompactCommand;
import io.spike.store.segment.CompactionStep;
import java.util.List;

/** Removes the entries of tokens that are two days old, including those that state no lifetime. Segments have their copies. */
record TokenRemover(CompactionContext context) {

  void run(long now) throws Exception {
    LogStore log = context.log();
    long end = context.catalog().packedUpToTime(now - CompactCommand.TOKEN_AGE_NANOS);
    for (long from = log.storage().tokensRemovedUpTo() + 1; from <= end;) {
      Step step = new Step(context, CompactionStep.REMOVE_TOKENS);
      List<StoredEntry> entries = log.readEntries(from, end, CompactCommand.MAX_ENTRIES);
      long last = entries.size() < CompactCommand.MAX_ENTRIES ? end : entries.getLast().header().sequence();
      entries.stream().filter(each -> context.isTokenRecord(each.entry()))
          .forEach(token -> step.addRecord(token.header().sequence()));
      step.range(from, last).submit();
      from = last + 1;
    }
  }
}
