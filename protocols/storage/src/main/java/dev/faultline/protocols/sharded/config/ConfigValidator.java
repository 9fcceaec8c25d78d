package dev.faultline.protocols.sharded.config;

import dev.faultline.values.DataSize;
import dev.faultline.values.NaturalOrder;
import dev.faultline.values.NodeId;
import dev.faultline.values.Require;
import java.time.Duration;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/** Rejects invalid configurations. Each message begins with the path of the wrong setting. */
public final class ConfigValidator {
  private static final int MAX_SHARDS = 10_000;

  private ConfigValidator() {}

  /** Checks what does not depend on the servers. */
  public static void check(ShardedConfig config) {
    Require.between("shards", config.shards(), 1, MAX_SHARDS);
    Require.between("ranges", config.ranges().size(), 0, MAX_SHARDS / config.groups().size());
    Require.between("replicas", config.replicas(), 1, 9);
    Require.between("workers", config.workers(), 1, 10_000);
    config
        .partialAfter()
        .ifPresent(time -> Require.atLeast(Duration.ofMillis(1), "partialAfter", time));
    config.logSettings().check();
    checkRanges(config.ranges());
    checkColumnGroups(config);
    config.splitSize().ifPresent(size -> checkSplitSize(config, size));
    checkSchedule(config);
    checkThrottle(config);
  }

  /** Checks that the initial data servers are enough. */
  public static void checkServers(ShardedConfig config, List<NodeId> servers) {
    if (config.replicas() > servers.size()) {
      throw invalid(
          "replicas",
          "expected at most the number of servers, "
              + servers.size()
              + ", got "
              + config.replicas());
    }
  }

  private static void checkRanges(List<KeyRange> ranges) {
    if (ranges.isEmpty()) {
      return;
    }
    Optional<String> first = ranges.getFirst().from();
    if (first.isPresent()) {
      throw invalid(
          "ranges[0].from",
          "no range holds the keys before '" + first.get() + "'; omit 'from' in the first range");
    }
    for (int i = 0; i < ranges.size(); i++) {
      KeyRange range = ranges.get(i);
      String from = range.from().orElse("");
      if (range.to().isPresent() && NaturalOrder.compare(from, range.to().get()) >= 0) {
        throw invalid(
            "ranges[" + i + "].to",
            "expected a key after '" + from + "', got '" + range.to().get() + "'");
      }
      if (i > 0) {
        checkAdjacent(ranges.get(i - 1), range, "ranges[" + i + "]");
      }
    }
    Optional<String> last = ranges.getLast().to();
    if (last.isPresent()) {
      throw invalid(
          "ranges[" + (ranges.size() - 1) + "].to",
          "no range holds the keys from '" + last.get() + "' on; omit 'to' in the last range");
    }
  }

  private static void checkAdjacent(KeyRange previous, KeyRange range, String path) {
    String end =
        previous
            .to()
            .orElseThrow(() -> invalid(path, "overlaps the previous range, which has no end"));
    String overlap = "overlaps the previous range, which ends at '" + end + "'";
    String from = range.from().orElseThrow(() -> invalid(path, "has no 'from', so it " + overlap));
    int order = NaturalOrder.compare(from, end);
    if (order != 0) {
      throw invalid(
          path + ".from",
          order < 0 ? overlap : "no range holds the keys from '" + end + "' to '" + from + "'");
    }
  }

  private static void checkColumnGroups(ShardedConfig config) {
    List<List<String>> groups = config.columnGroups();
    Set<String> grouped = new HashSet<>();
    for (int group = 0; group < groups.size(); group++) {
      String path = "columnGroups[" + group + "]";
      if (groups.get(group).isEmpty()) {
        throw invalid(path, "expected at least one column");
      }
      for (int i = 0; i < groups.get(group).size(); i++) {
        String column = groups.get(group).get(i);
        checkColumn(config, column, path + "[" + i + "]");
        if (!grouped.add(column)) {
          throw invalid(path + "[" + i + "]", "the column '" + column + "' is already in a group");
        }
      }
    }
    for (String column : config.table().columns()) {
      if (!groups.isEmpty() && !grouped.contains(column)) {
        throw invalid(
            "columnGroups", "every column must be in a group, but '" + column + "' is in none");
      }
    }
  }

  private static void checkColumn(ShardedConfig config, String column, String path) {
    List<String> columns = config.table().columns();
    if (!columns.contains(column)) {
      throw invalid(path, "expected one of table.columns " + columns + ", got '" + column + "'");
    }
  }

  private static void checkSplitSize(ShardedConfig config, DataSize split) {
    DataSize least = new DataSize(Math.max(1, config.table().preloadedBytes() / MAX_SHARDS));
    if (split.bytes() < least.bytes()) {
      throw invalid(
          "splitSize", "expected at least " + least + " for a table of this size, got " + split);
    }
    DataSize merge = config.mergeSize().orElse(split);
    if (merge.bytes() > split.bytes()) {
      throw invalid(
          "mergeSize",
          "expected at most splitSize, "
              + split
              + ", or merged ranges would split again; got "
              + merge);
    }
  }

  private static void checkThrottle(ShardedConfig config) {
    DataSize value = config.table().valueSize();
    if (config.moves().throttle().nanos(value.bytes()) > Duration.ofHours(1).toNanos()) {
      throw invalid(
          "moves.throttle",
          "expected a rate that moves at least one value ("
              + value
              + ") per hour, got "
              + config.moves().throttle());
    }
  }

  private static void checkSchedule(ShardedConfig config) {
    for (int i = 0; i < config.schedule().size(); i++) {
      String path = "schedule[" + i + "]";
      ScheduledShardChange change = config.schedule().get(i);
      change.column().ifPresent(column -> checkColumn(config, column, path + ".column"));
      change
          .to()
          .ifPresent(to -> {
            if (to.size() != config.replicas() || to.stream().distinct().count() < to.size()) {
              throw invalid(
                  path + ".to",
                  "expected as many different servers as replicas, "
                      + config.replicas()
                      + ", got "
                      + to);
            }
          });
    }
  }

  private static IllegalArgumentException invalid(String path, String problem) {
    return new IllegalArgumentException(path + ": " + problem);
  }
}
