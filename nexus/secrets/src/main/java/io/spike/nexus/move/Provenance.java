package io.spike.nexus.move;

/** Who last wrote or deleted an item of the destination. Decides what an import may do with it. */
enum Provenance {
  /** Nobody, so an import adds it. */
  NEVER_WRITTEN,
  /** An import of this export or an earlier one of the same source, so an approved change may replace it. */
  IMPORTED,
  /** Anyone else, including an import by a release that left no mark. An import only reports it. */
  LOCAL
}
