package io.spike.bench.micro;

import com.google.protobuf.ByteString;
import io.spike.bench.alone.InProcessStore;
import io.spike.store.codec.ProposalReader;
import io.spike.store.crypto.Crypto;
import io.spike.store.crypto.Payload;
import io.spike.store.crypto.RootKey;
import io.spike.store.crypto.SecretBytes;
import io.spike.store.crypto.TenantKeys;
import io.spike.store.crypto.DecryptionException;
import io.spike.store.entry.EntryKind;
import io.spike.store.entry.PayloadType;
import io.spike.store.entry.Subject;
import io.spike.store.proposal.EncryptionContext;
import io.spike.store.proposal.Proposal.EncryptedCommand;
import io.spike.store.proposal.Proposal.EncryptedPayload;
import io.spike.store.proposal.Proposal;
import io.spike.store.proposal.ProposalEncrypter;
import io.spike.store.proposal.Mutation;
import java.util.List;
import org.openjdk.jmh.annotations.Benchmark;
import org.openjdk.jmh.annotations.Scope;
import org.openjdk.jmh.annotations.Setup;
import org.openjdk.jmh.annotations.State;
import org.openjdk.jmh.annotations.TearDown;

/**
 * Envelope encryption. One operation encrypts a 256-byte write into a proposal for Raft ({@code encrypt}), or decrypts
 * its value ({@code open}).
 */
@State(Scope.Benchmark)
public class EnvelopeBenchmark {

  private static final int TENANT = 1;
  private static final int EPOCH = 1;

  private byte[] clusterId = Crypto.random(16);
  private RootKey root = new RootKey(InProcessStore.rootKey(), clusterId, EPOCH);
  private TenantKeys keys = tenantKeys();
  private ProposalEncrypter.ValidityBounds bounds = new ProposalEncrypter.ValidityBounds(InProcessStore.START_NANOS, 1,
      1);
  private List<Mutation> mutations = List.of(Samples.put(0));

  @SuppressWarnings("NullAway.Init") // set by JMH's call of begin
  private Payload.Context context;
  @SuppressWarnings("NullAway.Init") // likewise
  private EncryptedPayload value;

  private TenantKeys tenantKeys() {
    try (SecretBytes key = Crypto.randomKey()) {
      return new TenantKeys(TENANT, clusterId, EPOCH, key, Crypto.randomKey());
    }
  }

  /** Prepares the ciphertext to decrypt. */
  @Setup
  public void begin() {
    Proposal proposal = ProposalReader.decode(ByteString.copyFrom(encrypt())).orElseThrow();
    EncryptedCommand command = proposal.commands().getFirst();
    context = new Payload.Context(clusterId, TENANT, command.stream(), EntryKind.SECRET_WRITTEN, PayloadType.VALUE,
        proposal.request(), 0);
    value = command.payload(PayloadType.VALUE).orElseThrow();
  }

  @Benchmark
  public byte[] encrypt() {
    return ProposalEncrypter.encrypt(root, root::wrap, keys, EncryptionContext.EMPTY, InProcessStore.CALLER, "request",
        bounds,
        mutations);
  }

  @Benchmark
  public byte[] open() throws DecryptionException {
    return Payload.decrypt(keys.payloadKey(Subject.SECRET), context, value.info().commitment(), value.stored());
  }

  /** Wipes the keys. */
  @TearDown
  public void end() {
    keys.close();
    root.close();
  }
}
