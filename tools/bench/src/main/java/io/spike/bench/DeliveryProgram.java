package io.spike.bench;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;

/** A program that logs in by AppRole and writes secrets to files, together with the store that it reads. */
interface DeliveryProgram {

  String name();

  /** A client that may write the secrets. */
  KvClient store();

  /** Where the files are written. */
  Path directory();

  /** The command that writes the files, and then keeps them current or exits. */
  ProcessBuilder command(List<SecretFile> files, boolean watch) throws BenchException, IOException;
}
