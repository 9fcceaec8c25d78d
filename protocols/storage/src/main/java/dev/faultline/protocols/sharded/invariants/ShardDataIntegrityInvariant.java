package dev.faultline.protocols.sharded.invariants;

import dev.faultline.check.NamedInvariant;
import dev.faultline.check.Verdicts;
import dev.faultline.protocols.replicated.Session;
import dev.faultline.protocols.sharded.ShardAudit.ShardContents;
import dev.faultline.protocols.sharded.ShardAudit.WriteApplied;
import dev.faultline.protocols.sharded.ShardedClusterSetup;
import dev.faultline.protocols.sharded.StoredCell;
import dev.faultline.protocols.sharded.invariants.ReferenceTable.Address;
import dev.faultline.protocols.sharded.placement.Shard;
import dev.faultline.trace.Fact;
import dev.faultline.values.NodeId;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Checks that after a move, split, merge or snapshot, each replica has the values of a table that
 * was never partitioned, and can still recognize a retry of each write.
 */
final class ShardDataIntegrityInvariant extends NamedInvariant {
  private final ReferenceTable reference;

  /** For each shard, the reference's time after 0, 1, 2 and more writes to it. */
  private final Map<ShardVersion, List<Integer>> times = new HashMap<>();

  ShardDataIntegrityInvariant(ShardedClusterSetup cluster) {
    super(
        ShardFactSummarizer.GROUP,
        "data-intact",
        "Moving, splitting or merging a shard must not change what clients read, or let a retry take effect again.",
        List.of(WriteApplied.class, ShardContents.class));
    this.reference = new ReferenceTable(cluster);
  }

  @Override
  public void on(Fact fact, NodeId node, Verdicts verdicts) {
    if (fact instanceof WriteApplied write) {
      List<Integer> known = times(write.shard());
      if (write.count() == known.size()) {
        reference.apply(write);
        known.add(reference.time());
      }
    } else if (fact instanceof ShardContents contents) {
      int time = times(contents.shard()).get(contents.writes());
      checkValues(contents, time, node, verdicts);
      checkReplies(contents, time, node, verdicts);
    }
  }

  private List<Integer> times(Shard shard) {
    return times.computeIfAbsent(
        new ShardVersion(shard),
        first -> new ArrayList<>(List.of(first.version() == 1 ? 0 : reference.time())));
  }

  private void checkValues(ShardContents contents, int time, NodeId node, Verdicts verdicts) {
    Map<Address, String> expected = reference.values(contents.shard(), time);
    Map<Address, String> held = new LinkedHashMap<>();
    for (StoredCell cell : contents.cells()) {
      cell.value()
          .ifPresent(value -> held.put(new Address(cell.row().key(), cell.column()), value));
    }
    Stream.concat(expected.keySet().stream(), held.keySet().stream())
        .filter(cell -> !Objects.equals(expected.get(cell), held.get(cell)))
        .findFirst()
        .ifPresent(cell ->
            verdicts.violated(
                List.of(verdicts.sighting()),
                "%s has %s instead of %s in row %s, column %s of shard %d",
                node,
                quote(held.get(cell)),
                quote(expected.get(cell)),
                cell.key(),
                cell.column(),
                contents.shard().id()));
  }

  private void checkReplies(ShardContents contents, int time, NodeId node, Verdicts verdicts) {
    Map<Session, Long> known = new HashMap<>();
    contents.replies().forEach(reply -> known.put(reply.id().session(), reply.id().number()));
    reference
        .writes(contents.shard(), time)
        .map(ReferenceTable.Version::id)
        .filter(id -> id.number() > known.getOrDefault(id.session(), 0L))
        .findFirst()
        .ifPresent(id ->
            verdicts.violated(
                List.of(verdicts.sighting()),
                "%s has no record of request %d of %s in shard %d, and would apply a retry again",
                node,
                id.number(),
                id.session().client(),
                contents.shard().id()));
  }

  private static String quote(@Nullable String value) {
    return value == null ? "nothing" : "'" + value + "'";
  }
}
