package io.spike.sync;

/** The namespace and name of a Kubernetes Secret. */
record SecretRef(String namespace, String name) {

  @Override
  public String toString() {
    return namespace + "/" + name;
  }
}
