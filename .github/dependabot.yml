version: 2
updates:
  - package-ecosystem: maven
    directory: /
    schedule: {interval: weekly}
    groups:
      libraries:
        update-types: [minor, patch]
        # These decide what is on disk and on the wire. Run scripts/test-upgrade.sh, which rolls back, before you merge them.
        exclude-patterns: ['org.rocksdb:*', 'org.apache.ratis:*']
  - package-ecosystem: npm
    directory: /nexus/console
    schedule: {interval: monthly}
    groups:
      checkers:
        patterns: ['*']
  - package-ecosystem: npm
    directory: /tools/site
    schedule: {interval: monthly}
    groups:
      site:
        patterns: ['*']
  - package-ecosystem: gomod
    directory: /chaos-tests/porcupine
    schedule: {interval: monthly}
  - package-ecosystem: github-actions
    directory: /
    schedule: {interval: monthly}
