package dev.faultline.protocols.sharded.config;

import static dev.faultline.simulation.InactiveSetting.unless;

import dev.faultline.fault.Effect;
import dev.faultline.simulation.InactiveSetting;
import dev.faultline.simulation.PlannedFaults;
import dev.faultline.simulation.RunSettings;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

/** Finds the settings that have no effect in a run. */
public final class UnusedSettingsFinder {
  private static final String ORDERED = "partitioning: range or column-group";
  private static final String GROUPED = "partitioning: column-group";

  private UnusedSettingsFinder() {}

  public static List<InactiveSetting> of(ShardedConfig config, RunSettings run) {
    boolean ordered = config.partitioning().isOrdered();
    boolean grouped = config.partitioning() == Partitioning.COLUMN_GROUP;
    List<Stream<InactiveSetting>> found = new ArrayList<>();
    found.add(unless(ordered, ORDERED, "ranges", "splitSize", "mergeSize"));
    found.add(unless(!ordered || config.ranges().isEmpty(), "no explicit ranges", "shards"));
    found.add(unless(grouped, GROUPED, "columnGroups"));
    found.add(unless(config.replicas() > 1, "replicas: 2 or more", "reads", "hedging"));
    found.add(unless(config.work().isPresent(), "work", "workers"));
    found.add(
        unless(
            mayMove(config, run),
            "a scheduled move, splits, merges, or a fault that adds or removes a server",
            "moves"));
    found.add(unless(run.generates("scan"), "scan in workload.mix", "table.scanLength"));
    found.add(
        unless(run.generates("multi-get"), "multi-get in workload.mix", "table.multiGetKeys"));
    if (run.operations().isEmpty()) {
      boolean queries =
          run.generates("scan")
              || run.generates("multi-get")
              || (grouped && run.generates("get-row"));
      found.add(unless(queries, "queries over several shards in workload.mix", "partialAfter"));
      found.add(
          unless(
              queries || run.generates("get") || run.generates("get-row"),
              "reads in workload.mix",
              "reads",
              "hedging"));
    }
    for (int i = 0; i < config.schedule().size(); i++) {
      found.add(unless(ordered, ORDERED, "schedule[" + i + "].split"));
      found.add(unless(grouped, GROUPED, "schedule[" + i + "].column"));
    }
    return found.stream().flatMap(each -> each).toList();
  }

  private static boolean mayMove(ShardedConfig config, RunSettings run) {
    return config.changesShards() || PlannedFaults.of(run).has(Effect.Order.class);
  }
}
