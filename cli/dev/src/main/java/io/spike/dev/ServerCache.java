package io.spike.dev;

import java.nio.file.Path;

/**
 * The servers' AOT caches. A JVM relocates its whole cache into private memory, so Keepers have a small one of their
 * own.
 */
enum ServerCache {
  NEXUS("server.aot", "nexus-1"), KEEPER("keeper.aot", "keeper-1");

  private final String fileName;
  private final String recordingProcess;

  ServerCache(String fileName, String recordingProcess) {
    this.fileName = fileName;
    this.recordingProcess = recordingProcess;
  }

  Path fileIn(Path dist) {
    return dist.resolve(fileName);
  }

  /** The process of the training cluster whose classes the cache holds. */
  String recordingProcess() {
    return recordingProcess;
  }

  Path recordingIn(Path directory) {
    return directory.resolve(recordingProcess + ".aotconf");
  }
}
