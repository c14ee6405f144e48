package io.spike.bench.micro;

import com.google.protobuf.ByteString;
import io.spike.store.codec.EntryCodec;
import io.spike.store.codec.ProposalReader;
import io.spike.store.entry.Entry;
import io.spike.store.proposal.Proposal;
import java.io.IOException;
import java.util.Optional;
import org.openjdk.jmh.annotations.Benchmark;
import org.openjdk.jmh.annotations.Scope;
import org.openjdk.jmh.annotations.Setup;
import org.openjdk.jmh.annotations.State;

/**
 * Serialization of a 256-byte put. One operation encodes or decodes either its proposal (the encrypted request that
 * Raft replicates) or the event log entry that results from it.
 */
@State(Scope.Benchmark)
public class CodecBenchmark {

  private byte[] storedEntry = {};
  private ByteString storedProposal = ByteString.EMPTY;

  @SuppressWarnings("NullAway.Init") // set by JMH's call of begin
  private Entry entry;
  @SuppressWarnings("NullAway.Init") // likewise
  private Proposal proposal;

  /** Writes a sample put. */
  @Setup
  public void begin() throws IOException {
    WrittenPut put = WrittenPut.write();
    storedEntry = put.entry();
    storedProposal = ByteString.copyFrom(put.proposal());
    entry = EntryCodec.decode(storedEntry);
    proposal = ProposalReader.decode(storedProposal).orElseThrow();
  }

  @Benchmark
  public byte[] encodeEntry() {
    return EntryCodec.encode(entry);
  }

  @Benchmark
  public Entry decodeEntry() {
    return EntryCodec.decode(storedEntry);
  }

  @Benchmark
  public byte[] encodeProposal() {
    return proposal.encode();
  }

  @Benchmark
  public Optional<Proposal> decodeProposal() {
    return ProposalReader.decode(storedProposal);
  }
}
