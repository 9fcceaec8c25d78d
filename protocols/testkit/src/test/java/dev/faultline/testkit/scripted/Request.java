package dev.faultline.testkit.scripted;

import dev.faultline.figures.MetricSubject;
import dev.faultline.servicelevel.OperationSubject;

/**
 * What a script knows about an operation.
 *
 * @param kind {@code get}, {@code put} or {@code append}
 * @param region that of its client, from 0
 * @param identity keys the random decisions about it
 */
record Request(String kind, MetricSubject shard, String regionName, int region, long identity) {
  Request(String kind, int shard, int region, long identity) {
    this(kind, shardSubject(shard), regionName(region), region, identity);
  }

  static MetricSubject shardSubject(int shard) {
    return MetricSubject.of("shard", Integer.toString(shard));
  }

  static String regionName(int region) {
    return "region-" + region;
  }

  boolean belongsTo(OperationSubject subject) {
    return isOfKind(subject.operation().orElse(kind))
        && subject.part().orElse(shard).equals(shard)
        && subject.place().orElse(regionName).equals(regionName);
  }

  private boolean isOfKind(String name) {
    return name.equals(kind)
        || name.equals(kind.equals("get") ? OperationSubject.READ : OperationSubject.WRITE);
  }
}
