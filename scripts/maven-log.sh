# shellcheck shell=bash
# Source this to read Maven's output.

# Prints the lines of log $1 that report a failed test or a crashed test JVM. With maven.test.failure.ignore, which a user's settings
# or MAVEN_OPTS can set, Maven exits with 0 after both.
print_failed_tests() { grep -a -E '^\[ERROR\] (Tests run:|There (are test failures|was a))' "$1"; }
has_failed_tests() { print_failed_tests "$1" > /dev/null; }

# Failsafe would report the failures of an earlier run again. Call it from the repository root.
forget_failed_tests() { find . \( -path ./target -o -name node_modules -o -name .git \) -prune -o -name failsafe-summary.xml -exec rm {} +; }
