# Sourced by the launcher and by CI to locate a JDK 25. Part of the client package, so it must work with the bash 3.2 of macOS.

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
      java=$home/bin/java
      return 0
    fi
  done
  echo "spike: JDK 25 is needed but was not found in JAVA_HOME, PATH, /usr/lib/jvm, /opt, /Library/Java or SDKMAN's directory; install one or set JAVA_HOME." >&2
  return 1
}
