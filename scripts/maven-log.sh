# shellcheck shell=bash
# Source this to read Maven's output.

# Whether log $1 reports a failed test or a crashed test JVM. With maven.test.failure.ignore, which a user's settings or MAVEN_OPTS
# can set, Maven exits with 0 after both.
has_failed_tests() { grep -a -q -E '^\[ERROR\] (Tests run:|There (are test failures|was a))' "$1"; }
