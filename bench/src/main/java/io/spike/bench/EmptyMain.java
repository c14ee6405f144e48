package io.spike.bench;

/** An empty program: the JVM start-up baseline for {@code scripts/cold-start.sh}. */
public final class EmptyMain {

  private EmptyMain() {}

  public static void main(String[] args) {}
}
