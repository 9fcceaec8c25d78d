package dev.faultline.campaign;

import dev.faultline.campaign.run.SeedRun;
import dev.faultline.check.Violation;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/**
 * Groups the failing runs of a campaign by failure signature. Its memory use is bounded, however
 * many seeds fail.
 */
final class FailureGrouper {
  /**
   * The number of failure groups after which failures with a new signature go into one catch-all
   * group per check. Violation messages can vary endlessly, so the number of groups needs a limit.
   */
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

    /**
     * Adds a failing run to the group, and returns whether it has the fewest events of the group's
     * runs so far.
     */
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

  /**
   * The group to which a failing run was added, and whether that run has the fewest events in the
   * group so far.
   */
  record Added(FailureGroup group, boolean smallest) {}

  /**
   * Adds a failing run.
   *
   * @param seed the seed under which the campaign ran it
   */
  Added add(long seed, SeedRun run, Violation violation) {
    Shape own = Shape.of(violation);
    Shape shape = groups.keySet().stream().filter(own::isLike).findFirst().orElse(own);
    if (groups.size() >= MAX_GROUPS && !groups.containsKey(shape)) {
      shape = new Shape(violation.check(), OTHERS);
    }
    GroupBuilder group =
        groups.computeIfAbsent(shape, key -> new GroupBuilder(uniqueName(key), run));
    boolean smallest = group.add(seed, run);
    return new Added(group.snapshot(shape), smallest);
  }

  /**
   * Returns the file name for a failure signature, with a number appended if another signature has
   * the same file name.
   */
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
