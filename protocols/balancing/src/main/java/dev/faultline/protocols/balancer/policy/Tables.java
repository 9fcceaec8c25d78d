package dev.faultline.protocols.balancer.policy;

import dev.faultline.protocols.hashing.Member;
import dev.faultline.protocols.hashing.Placement;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.SequencedMap;
import java.util.function.BiFunction;

/**
 * Placements of one kind that the nodes of a system have built lately, so that a thousand clients
 * with the same hosts build one. Each is a pure function of what it is found by, so no node learns
 * anything from another. For one thread: runs that go at the same time deploy a system each.
 */
final class Tables {
  private static final long MOST_BYTES = 64 << 20;
  private static final long BYTES_PER_MEMBER = 32;

  private final SequencedMap<Recipe, Placement> byLastUse = new LinkedHashMap<>();
  private long bytes;

  private record Recipe(List<Member> members, int size) {}

  /** The placements of one policy. */
  PerList<Placement> of(BiFunction<List<Member>, Integer, Placement> build, int size) {
    return new PerList<>(hosts -> {
      List<Member> members =
          hosts.stream().map(host -> new Member(host.id(), host.weight())).toList();
      return shared(new Recipe(members, size), build);
    });
  }

  private Placement shared(Recipe recipe, BiFunction<List<Member>, Integer, Placement> build) {
    Placement placement = byLastUse.remove(recipe);
    if (placement == null) {
      placement = build.apply(recipe.members(), recipe.size());
      bytes += bytes(recipe, placement);
    }
    byLastUse.put(recipe, placement);
    while (bytes > MOST_BYTES) {
      var oldest = byLastUse.pollFirstEntry();
      bytes -= bytes(oldest.getKey(), oldest.getValue());
    }
    return placement;
  }

  private static long bytes(Recipe recipe, Placement placement) {
    return BYTES_PER_MEMBER * recipe.members().size() + placement.tableBytes();
  }
}
