package dev.faultline.protocols.sharded.invariants;

import dev.faultline.check.NamedInvariant;
import dev.faultline.check.Verdicts;
import dev.faultline.check.ViolationMessage;
import dev.faultline.network.Locality;
import dev.faultline.protocols.sharded.ShardAudit.RoutesUpdated;
import dev.faultline.protocols.sharded.ShardAudit.ServerStarted;
import dev.faultline.protocols.sharded.placement.Interval;
import dev.faultline.protocols.sharded.placement.Position;
import dev.faultline.protocols.sharded.placement.Shard;
import dev.faultline.protocols.sharded.placement.ShardMap;
import dev.faultline.trace.Fact;
import dev.faultline.values.NodeId;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;

/** Checks that the directory routes every key to exactly one shard, whose version only rises. */
final class KeyRangeCoverageInvariant extends NamedInvariant {
  private final int groups;
  private final ShardMap routes = new ShardMap(List.of());
  private final Map<Long, List<Shard>> updates = new HashMap<>();
  private boolean started;

  KeyRangeCoverageInvariant(int groups) {
    super(
        "sharded-store/ranges-cover-keys",
        "A key in no shard is unreachable, and a key in two shards can have two values.",
        List.of(ServerStarted.class, RoutesUpdated.class));
    this.groups = groups;
  }

  @Override
  public void on(Fact fact, NodeId node, Verdicts verdicts) {
    if (fact instanceof ServerStarted(List<Shard> shards, Locality locality) && !started) {
      started = true;
      IntStream.range(0, groups)
          .forEach(group ->
              checkCover(
                  shards.stream().filter(shard -> shard.group() == group).toList(),
                  Interval.ALL,
                  verdicts));
      shards.forEach(routes::put);
    } else if (fact instanceof RoutesUpdated(long change, List<Shard> shards)) {
      List<Shard> first = updates.putIfAbsent(change, shards);
      if (first == null) {
        replace(shards, verdicts);
      } else if (!first.equals(shards)) {
        verdicts.violated(
            List.of(verdicts.sighting()),
            ViolationMessage.of(
                "%s routes to the shards %s after change %d, although that change created %s",
                node, shards, change, first));
      }
    }
  }

  private void replace(List<Shard> shards, Verdicts verdicts) {
    List<Shard> old = routes.overlapping(shards.getFirst().group(), span(shards));
    checkCover(shards, span(old), verdicts);
    if (shards.stream()
        .anyMatch(shard -> old.stream().anyMatch(before -> before.version() >= shard.version()))) {
      verdicts.violated(
          List.of(verdicts.sighting()),
          ViolationMessage.of("the shards %s replaced %s without a higher version", shards, old));
    }
    shards.forEach(routes::put);
  }

  private static Interval span(List<Shard> shards) {
    return new Interval(shards.getFirst().interval().from(), shards.getLast().interval().to());
  }

  private static void checkCover(List<Shard> shards, Interval whole, Verdicts verdicts) {
    Position next = whole.from();
    for (Shard shard : shards) {
      if (!shard.interval().from().equals(next) || !next.isBefore(shard.interval().to())) {
        verdicts.violated(
            List.of(verdicts.sighting()),
            ViolationMessage.of(
                "the key ranges have a gap or overlap: %s should start at the key %s",
                shard, next));
        return;
      }
      next = shard.interval().to();
    }
    if (!next.equals(whole.to())) {
      verdicts.violated(
          List.of(verdicts.sighting()),
          ViolationMessage.of(
              "the shards of %s do not cover it: they end at the key %s", whole, next));
    }
  }
}
