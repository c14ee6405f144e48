package io.spike.api.kubernetes;

import java.util.regex.Pattern;

/** Kubernetes' rules for names, so that what SPIKE accepts can be copied into a Kubernetes object. */
public final class KubernetesNames {

  private static final int MAX_LABEL = 63;
  private static final int MAX_SUBDOMAIN = 253;
  private static final String DNS = "[a-z0-9](?:[-a-z0-9]*[a-z0-9])?";
  private static final Pattern DNS_LABEL = Pattern.compile(DNS);
  private static final Pattern SUBDOMAIN = Pattern.compile(DNS + "(?:\\." + DNS + ")*");
  private static final Pattern NAME = Pattern.compile("[A-Za-z0-9](?:[-A-Za-z0-9_.]*[A-Za-z0-9])?");
  private static final Pattern DATA_KEY = Pattern.compile("(?!\\.$|\\.\\.)[-A-Za-z0-9_.]+");

  private KubernetesNames() {}

  /** Whether {@code name} can name a namespace. */
  public static boolean isDnsLabel(String name) {
    return name.length() <= MAX_LABEL && DNS_LABEL.matcher(name).matches();
  }

  /** Whether {@code name} can name a Secret. */
  public static boolean isSubdomain(String name) {
    return name.length() <= MAX_SUBDOMAIN && SUBDOMAIN.matcher(name).matches();
  }

  /** Whether {@code key} can be the key of a label or an annotation, such as {@code app} or {@code example.org/team}. */
  public static boolean isLabelKey(String key) {
    int slash = key.indexOf('/');
    String name = key.substring(slash + 1);
    return (slash < 0 || isSubdomain(key.substring(0, slash))) && !name.isEmpty() && isLabelValue(name);
  }

  public static boolean isLabelValue(String value) {
    return value.isEmpty() || (value.length() <= MAX_LABEL && NAME.matcher(value).matches());
  }

  /** Whether {@code key} can be a key in a Secret's data. */
  public static boolean isDataKey(String key) {
    return key.length() <= MAX_SUBDOMAIN && DATA_KEY.matcher(key).matches();
  }
}
