package dev.faultline.disk;

import dev.faultline.values.Require;
import java.util.Collections;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * What a crash leaves of the unsynced writes of a disk.
 *
 * @param keep how many of its oldest unsynced writes each cell or journal keeps; none if it is
 *     absent
 * @param tear the cells and journals in which the first write that is not kept is torn
 */
public record CrashOutcome(SortedMap<String, Integer> keep, List<String> tear) {
  public static final CrashOutcome LOSES_ALL = new CrashOutcome(new TreeMap<>(), List.of());

  public CrashOutcome {
    keep = Collections.unmodifiableSortedMap(new TreeMap<>(keep));
    tear = List.copyOf(tear);
    keep.forEach((name, count) -> Require.atLeast(0, "keep." + name, count));
  }

  public int kept(String name) {
    return keep.getOrDefault(name, 0);
  }
}
