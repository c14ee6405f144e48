# shellcheck shell=bash
# Sourced by the launcher and by CI to locate a JDK 25 and Maven. It must work with the bash 3.2 of macOS.

# Whether $1 is the home of a JDK 25; starts no subprocess.
is_jdk_25() {
  local line
  [ -x "$1/bin/java" ] && [ -x "$1/bin/javac" ] && [ -r "$1/release" ] || return 1
  while IFS= read -r line; do
    case $line in
      JAVA_VERSION=\"25 | JAVA_VERSION=\"25[.\"+-]*) return 0 ;;
    esac
  done < "$1/release"
  return 1
}

# Sets `java` to the java of a JDK 25: JAVA_HOME's, else the one on PATH, else an installed one. Prints an error if there is none.
find_java() {
  local home on_path
  on_path=$(type -P java) && on_path=$(readlink -f "$on_path" 2> /dev/null)
  for home in "${JAVA_HOME-}" "${on_path%/bin/java}" /usr/lib/jvm/* /opt/java/* /opt/*jdk* "${HOME-}"/.sdkman/candidates/java/* "${HOME-}"/.jdks/* \
    {"${HOME-}",}/Library/Java/JavaVirtualMachines/*/Contents/Home {/opt/homebrew,/usr/local}/opt/openjdk*/libexec/openjdk.jdk/Contents/Home; do
    if [ -n "$home" ] && is_jdk_25 "$home"; then
      # shellcheck disable=SC2034 # the result
      java=$home/bin/java
      return 0
    fi
  done
  echo "spike: JDK 25 is needed but was not found in JAVA_HOME, PATH, /usr/lib/jvm, /opt, /Library/Java or SDKMAN's directory; set JAVA_HOME, or install one: $(install_command jdk)" >&2
  return 1
}

find_maven() {
  command -v mvn > /dev/null && return 0
  echo "spike: building requires Maven 3.8.1 or newer, but 'mvn' is not on PATH; install it: $(install_command maven)" >&2
  return 1
}

# Prints the command that installs $1, which is jdk or maven, on this system.
install_command() {
  local jdk='sdk install java 25-tem (SDKMAN: https://sdkman.io)' maven='sdk install maven (SDKMAN: https://sdkman.io)'
  if [[ ${BASH_VERSINFO[5]} == *-darwin* ]]; then
    jdk='brew install --cask temurin@25' maven='brew install maven'
  elif command -v apt-cache > /dev/null; then
    maven='sudo apt-get install maven'
    # Debian 12 has no JDK 25.
    ! apt-cache show openjdk-25-jdk-headless > /dev/null 2>&1 || jdk='sudo apt-get install openjdk-25-jdk-headless'
  elif command -v dnf > /dev/null; then
    jdk='sudo dnf install java-25-openjdk-devel' maven='sudo dnf install maven'
  elif command -v zypper > /dev/null; then
    jdk='sudo zypper install java-25-openjdk-devel' maven='sudo zypper install maven'
  fi
  if [ "$1" = jdk ]; then echo "$jdk"; else echo "$maven"; fi
}
