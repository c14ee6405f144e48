package io.spike.sync;

/** The namespace and name of a Kubernetes Secret. */
record Target(String namespace, String name) {

  @Override
  public String toString() {
    return namespace + "/" + name;
  }
}
