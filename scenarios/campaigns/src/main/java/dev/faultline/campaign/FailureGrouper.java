package dev.faultline.campaign;

import dev.faultline.campaign.run.SeedRun;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * Groups the failures of a campaign by signature, in bounded memory. Similarity is not transitive,
 * so the groups depend on the order in which signatures first occur, and on nothing else.
 */
final class FailureGrouper {
  /** Messages vary endlessly, so new signatures beyond this many share one group per check. */
  static final int MAX_GROUPS = 100;

  private final Map<FailureSignature, GroupBuilder> groups = new LinkedHashMap<>();

  private static final class GroupBuilder {
    private final FailureSignature shape;
    private final String fileName;
    private FailedSeeds seeds;
    private @Nullable SeedRun shortest;

    GroupBuilder(FailureSignature shape, String fileName, FailedSeeds first) {
      this.shape = shape;
      this.fileName = fileName;
      this.seeds = first;
    }

    Optional<FailureGroup> snapshot() {
      return Optional.ofNullable(shortest)
          .map(run -> new FailureGroup(shape, seeds.count(), seeds.seeds(), run, fileName));
    }
  }

  /** Adds a failing run, and returns its group if the run has the fewest events in it so far. */
  Optional<FailureGroup> add(FailedSeeds failed, SeedRun run) {
    GroupBuilder group = addToGroup(failed);
    if (!group.seeds.shortest().equals(failed.shortest())) {
      return Optional.empty();
    }
    group.shortest = run;
    return group.snapshot();
  }

  /** Adds seeds that failed elsewhere. Their group is incomplete until {@link #attachRuns}. */
  void add(FailedSeeds failed) {
    addToGroup(failed);
  }

  private GroupBuilder addToGroup(FailedSeeds failed) {
    FailureSignature own = failed.signature();
    FailureSignature shape = groups.keySet().stream().filter(own::isLike).findFirst().orElse(own);
    if (groups.size() >= MAX_GROUPS && !groups.containsKey(shape)) {
      shape = others(own);
    }
    GroupBuilder group = groups.get(shape);
    if (group == null) {
      group = new GroupBuilder(shape, uniqueName(shape), failed);
      groups.put(shape, group);
    } else {
      group.seeds = group.seeds.plus(failed);
    }
    return group;
  }

  /** Returns the signature of the group that takes this one when there are too many. */
  static FailureSignature others(FailureSignature signature) {
    return new FailureSignature(signature.check(), "others");
  }

  /** Obtains the shortest run of each group. A group without one is left out of {@link #all}. */
  void attachRuns(Function<SeedFingerprint, Optional<SeedRun>> runs) {
    groups.values().forEach(each -> each.shortest = runs.apply(each.seeds.shortest()).orElse(null));
  }

  /** Returns the signature's file name, with a number appended if the name is taken. */
  private String uniqueName(FailureSignature shape) {
    String name = shape.fileName();
    long alike = groups.keySet().stream().filter(other -> other.fileName().equals(name)).count();
    return alike == 0 ? name : name + "-" + (alike + 1);
  }

  /** Returns all failure groups, ordered by the number of events in their shortest failing run. */
  List<FailureGroup> all() {
    return groups.values().stream()
        .flatMap(group -> group.snapshot().stream())
        .sorted(Comparator.comparingLong(group -> group.smallest().result().events()))
        .toList();
  }

  int size() {
    return groups.size();
  }
}
