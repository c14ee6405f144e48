package io.spike.store.projection;

import io.spike.store.log.LogStore;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;

/**
 * Runs the asynchronous projections: state derived from the log, such as the audit index. Each is fed on its own thread
 * after entries are applied. It may be slow, fail or be rebuilt while the store serves requests, and blocks neither
 * apply nor other projections. Thread-safe.
 */
public final class Projections implements LogStore.ApplyListener, AutoCloseable {

  private final LogStore log;
  private final List<ProjectionFeed> feeds = new CopyOnWriteArrayList<>();

  public Projections(LogStore log) {
    this.log = log;
  }

  /**
   * Feeds a projection from its current position on. The caller keeps ownership and closes it after this object.
   *
   * @throws IllegalArgumentException if the name is already registered
   */
  public synchronized void add(Projection projection) {
    if (feeds.stream().anyMatch(feed -> feed.name().equals(projection.name()))) {
      throw new IllegalArgumentException("projection " + projection.name() + " is already registered");
    }
    ProjectionFeed feed = new ProjectionFeed(log, projection);
    feeds.add(feed);
    feed.start();
  }

  public List<ProjectionProgress> progress() {
    return feeds.stream().map(ProjectionFeed::progress).toList();
  }

  /** Rebuilds the named projection, if it exists. */
  public void rebuild(String name) {
    feeds.stream().filter(feed -> feed.name().equals(name)).forEach(ProjectionFeed::rebuild);
  }

  @Override
  public void afterStateReplaced() {
    feeds.forEach(ProjectionFeed::onLogReplaced);
  }

  @Override
  public void close() {
    feeds.forEach(ProjectionFeed::close);
  }
}
