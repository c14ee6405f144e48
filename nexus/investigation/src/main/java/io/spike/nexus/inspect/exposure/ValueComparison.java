package io.spike.nexus.inspect.exposure;

import io.spike.nexus.access.Principal;
import io.spike.nexus.inspect.access.AccessEvaluator;
import io.spike.store.EventStore;
import io.spike.store.index.SecretUseSummary;
import java.util.List;
import java.util.function.Function;
import java.util.function.Supplier;

/** Assembles the classes that compare values for one page or scan. Decrypts nothing by itself. Not thread-safe. */
final class ValueComparison {

  final CopyGaps gaps = new CopyGaps();
  final SettingMatches settingMatches = new SettingMatches();
  final SecretLookup secrets;
  final ComparisonRules rules;
  final ValueFingerprints fingerprints;
  final VersionComparer comparer;
  final ValueExposureCheck exposure;
  final CopyLocator locator;

  /** @param usesOfPath the uses of a secret in the query's time range */
  ValueComparison(ExposurePage.Sources sources, Principal caller, AccessEvaluator access, ComparisonOptions options,
      MoveFinder moves, Supplier<ValueIndex> index, Function<String, List<SecretUseSummary>> usesOfPath) {
    EventStore store = sources.rules().store();
    secrets = new SecretLookup(store, sources.metadata(), options);
    rules = new ComparisonRules(store, sources.rules().authorizer(), access, caller, secrets);
    fingerprints = new ValueFingerprints(store, sources.values());
    comparer = new VersionComparer(fingerprints, secrets, rules, gaps);
    exposure = new ValueExposureCheck(store, comparer, secrets, options.countsSettings());
    locator = new CopyLocator(secrets, exposure, moves,
        () -> new CopyFinder(store, index.get(), rules, secrets, gaps, options), usesOfPath);
  }
}
