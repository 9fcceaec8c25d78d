package dev.faultline.campaign;

import dev.faultline.campaign.run.SeedRun;
import dev.faultline.check.Violation;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** Groups the failing runs of a campaign by failure signature, in bounded memory. */
final class FailureGrouper {
  /** Messages vary endlessly, so new signatures beyond this many share one group per check. */
  private static final int MAX_GROUPS = 100;

  private static final String OTHERS = "others";

  private final Map<Shape, GroupBuilder> groups = new LinkedHashMap<>();

  private static final class GroupBuilder {
    private final String fileName;
    private final List<Long> seeds = new ArrayList<>();
    private SeedRun smallest;
    private long count;

    GroupBuilder(String fileName, SeedRun first) {
      this.fileName = fileName;
      this.smallest = first;
    }

    /** Adds a run, and returns whether it has the fewest events in the group so far. */
    boolean add(long seed, SeedRun run) {
      count++;
      if (seeds.size() < FailureGroup.SHOWN) {
        seeds.add(seed);
      }
      if (run != smallest && run.result().events() >= smallest.result().events()) {
        return false;
      }
      smallest = run;
      return true;
    }

    FailureGroup snapshot(Shape shape) {
      return new FailureGroup(shape, count, seeds, smallest, fileName);
    }
  }

  /** Adds a failing run, and returns its group if the run has the fewest events in it so far. */
  Optional<FailureGroup> add(long seed, SeedRun run, Violation violation) {
    Shape own = Shape.of(violation);
    Shape shape = groups.keySet().stream().filter(own::isLike).findFirst().orElse(own);
    if (groups.size() >= MAX_GROUPS && !groups.containsKey(shape)) {
      shape = new Shape(violation.check(), OTHERS);
    }
    GroupBuilder group =
        groups.computeIfAbsent(shape, key -> new GroupBuilder(uniqueName(key), run));
    return group.add(seed, run) ? Optional.of(group.snapshot(shape)) : Optional.empty();
  }

  /** Returns the signature's file name, with a number appended if the name is taken. */
  private String uniqueName(Shape shape) {
    String name = shape.fileName();
    long alike = groups.keySet().stream().filter(other -> other.fileName().equals(name)).count();
    return alike == 0 ? name : name + "-" + (alike + 1);
  }

  /** Returns all failure groups, ordered by the number of events in their shortest failing run. */
  List<FailureGroup> all() {
    List<FailureGroup> all = new ArrayList<>();
    groups.forEach((shape, group) -> all.add(group.snapshot(shape)));
    all.sort(Comparator.comparingLong(group -> group.smallest().result().events()));
    return all;
  }

  int size() {
    return groups.size();
  }
}
