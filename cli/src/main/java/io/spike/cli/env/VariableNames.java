package io.spike.cli.env;

import java.util.Locale;
import java.util.regex.Pattern;

/** The rules for the names of environment variables that come from the keys of secrets. */
public final class VariableNames {

  private static final Pattern VALID = Pattern.compile("[A-Za-z_][A-Za-z0-9_]*");

  /** Read by the loader, shells, runtimes and common tools to choose code, configuration, trust or a proxy. */
  private static final Pattern CONTROLS_PROGRAMS = Pattern.compile(String.join("|",
      // LD_ is also the prefix of LaunchDarkly's keys.
      "LD_(PRELOAD|LIBRARY_PATH|AUDIT|DEBUG.*|PROFILE.*|ORIGIN_PATH|TRACE_.*|SHOW_AUXV)|DYLD_.*|GLIBC_TUNABLES",
      "GCONV_PATH|LOCPATH|NLSPATH|HOSTALIASES|LOCALDOMAIN|RES_OPTIONS|MALLOC_(CONF|TRACE)|TERMINFO(_DIRS)?",
      "PATH|CDPATH|FPATH|HOME|TMPDIR|XDG_(CONFIG|DATA|CACHE)_(HOME|DIRS)|SHELL|IFS|ENV|BASH_ENV|BASHOPTS|SHELLOPTS",
      "PS[0-4]|PROMPT_COMMAND|ZDOTDIR|EDITOR|VISUAL|(MAN|PSQL_|SYSTEMD_)?PAGER|BROWSER|LESS(OPEN|CLOSE)",
      "_?JAVA_OPTIONS|JAVA_TOOL_OPTIONS|JDK_JAVAC?_OPTIONS|JAVA_HOME|CLASSPATH|LOADER_(PATH|MAIN)",
      "(JAVA|JVM|MAVEN|GRADLE|ANT|SBT|CATALINA|KAFKA|ES_JAVA)_OPTS|MAVEN_ARGS|SPRING_CONFIG_(ADDITIONAL_?)?LOCATION",
      "NODE_(OPTIONS|PATH|EXTRA_CA_CERTS|TLS_REJECT_UNAUTHORIZED|REPL_EXTERNAL_MODULE|COMPILE_CACHE)|BUN_OPTIONS",
      "(?i:npm_config_)(?!(?i:_?auth_?token|_auth|token)$).*|YARN_(RC_FILENAME|YARN_PATH)",
      "PYTHON(PATH|HOME|STARTUP|USERBASE|WARNINGS|INSPECT|BREAKPOINT|PLATLIBDIR|PYCACHEPREFIX|EXECUTABLE|HTTPSVERIFY)",
      "GUNICORN_CMD_ARGS|PERL5?LIB|PERL5(OPT|DB)|RUBY(OPT|LIB)|GEM_(HOME|PATH)|BUNDLE_GEMFILE|PHPRC|PHP_INI_SCAN_DIR",
      "LUA_(INIT|C?PATH).*|ERL_([AZ]?FLAGS|LIBS)|ELIXIR_ERL_OPTIONS|R_PROFILE(_USER)?|GOFLAGS|RUSTC_WRAPPER|MAKEFLAGS",
      "DOTNET_(STARTUP_HOOKS|ADDITIONAL_DEPS|ROOT)|COR(ECLR)?_(ENABLE_PROFILING|PROFILER.*)",
      "GIT_(SSH|SSH_COMMAND|CONFIG.*|EXEC_PATH|ASKPASS|PROXY_COMMAND|EXTERNAL_DIFF|PAGER|EDITOR|DIR|TEMPLATE_DIR|SSL_.*)",
      "(SSH|SUDO)_ASKPASS|TAR_OPTIONS|PSQLRC|KRB5_CONFIG|AWS_CONFIG_FILE|KUBECONFIG|DOCKER_(HOST|CONFIG)",
      "OPENSSL_(CONF|MODULES|ENGINES)|SSL_CERT_(FILE|DIR)|(REQUESTS|CURL|AWS)_CA_BUNDLE|SSLKEYLOGFILE",
      "(?i:(https?|all)_proxy)|SPIKE_.*|SPIFFE_ENDPOINT_SOCKET"));

  private VariableNames() {}

  public static boolean isValid(String name) {
    return VALID.matcher(name).matches();
  }

  /** {@code tls.crt} becomes {@code TLS_CRT}. */
  public static String convert(String key) {
    String name = key.toUpperCase(Locale.ROOT).replaceAll("[^A-Z0-9_]", "_");
    return name.isEmpty() || Character.isDigit(name.charAt(0)) ? "_" + name : name;
  }

  /** Whether the variable is known to give whoever sets it control over a program. No such list can be complete. */
  public static boolean controlsPrograms(String name) {
    return CONTROLS_PROGRAMS.matcher(name).matches();
  }
}
