package dev.faultline.protocols.sharded.placement;

import dev.faultline.figures.MetricSubject;
import java.util.Arrays;
import java.util.List;

/** The routing table at the start of a run. It is immutable, so all clients share it. */
public final class InitialRoutes {
  private final List<Shard> shards;
  private final int groups;
  private final Position[] starts;
  private final List<MetricSubject> subjects;

  /**
   * @param shards as {@link Partitioner#initialShards} returns them
   */
  public InitialRoutes(List<Shard> shards) {
    this.shards = shards;
    this.groups = shards.getLast().group() + 1;
    this.starts = new Position[shards.size() / groups];
    Arrays.setAll(starts, i -> shards.get(i * groups).interval().from());
    this.subjects = shards.stream().map(InitialRoutes::newSubject).toList();
  }

  public Shard find(int group, Position position) {
    int found = Arrays.binarySearch(starts, position);
    return shards.get((found < 0 ? ~found - 1 : found) * groups + group);
  }

  /** Returns the subject of the figures of any shard. */
  public MetricSubject subject(Shard shard) {
    return shard.id() <= subjects.size() ? subjects.get(shard.id() - 1) : newSubject(shard);
  }

  private static MetricSubject newSubject(Shard shard) {
    return MetricSubject.of("shard", Integer.toString(shard.id()));
  }
}
