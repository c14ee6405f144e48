package io.spike.keeper.sealer;

import static org.assertj.core.api.Assertions.assertThat;

import java.lang.foreign.Arena;
import java.lang.foreign.FunctionDescriptor;
import java.lang.foreign.Linker;
import java.lang.foreign.MemorySegment;
import java.lang.foreign.SymbolLookup;
import java.lang.foreign.ValueLayout;
import java.nio.file.Path;
import java.util.List;

/** Uses one sealer while its token loses all sessions. A process of its own, because SoftHSM reads the environment. */
public final class HsmRestarts {

  private HsmRestarts() {}

  /** @param arguments the PKCS#11 module and the PIN file */
  @SuppressWarnings("restricted")
  public static void main(String[] arguments) throws Throwable {
    Path module = Path.of(arguments[0]);
    Pkcs11Sealer sealer = new Pkcs11Sealer(new SealerAddress.Pkcs11(module, 0, true, "shards", Path.of(arguments[1])),
        "keeper-1");
    byte[] shard = {1, 2, 3};
    byte[] saved = sealer.encrypt(shard);
    SymbolLookup library = SymbolLookup.libraryLookup(module, Arena.global());
    for (int restart = 0; restart < 5; restart++) {
      for (String function : List.of("C_Finalize", "C_Initialize")) {
        assertThat((long) Linker.nativeLinker()
            .downcallHandle(library.findOrThrow(function),
                FunctionDescriptor.of(ValueLayout.JAVA_LONG, ValueLayout.ADDRESS))
            .invoke(MemorySegment.NULL)).as(function).isZero();
      }
      assertThat(sealer.decrypt(saved)).isEqualTo(shard);
      saved = sealer.encrypt(shard);
    }
  }
}
