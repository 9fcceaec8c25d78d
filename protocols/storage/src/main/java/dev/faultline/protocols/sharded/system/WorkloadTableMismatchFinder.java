package dev.faultline.protocols.sharded.system;

import dev.faultline.protocols.sharded.config.ShardedConfig;
import dev.faultline.protocols.sharded.config.TableSettings;
import dev.faultline.protocols.sharded.table.TableOperation.MultiGet;
import dev.faultline.protocols.sharded.table.TableOperation.Point;
import dev.faultline.protocols.sharded.table.TableOperation.Scan;
import dev.faultline.simulation.ConfigProblem;
import dev.faultline.simulation.RunSettings;
import java.util.List;
import java.util.Optional;

/** Finds where the workload does not match the table. */
final class WorkloadTableMismatchFinder {
  private WorkloadTableMismatchFinder() {}

  static List<ConfigProblem> of(ShardedConfig config, RunSettings run) {
    TableSettings table = config.table();
    return run.operations().stream()
        .flatMap(planned -> column(planned.operation()).stream())
        .filter(column -> !table.columns().contains(column))
        .limit(1)
        .map(column ->
            new ConfigProblem(
                "table.columns",
                "an operation uses the column '" + column + "', which is not in " + table.columns(),
                true))
        .toList();
  }

  /** Warns if the default number of rows puts most of the workload's keys into the last range. */
  static List<ConfigProblem> ofDefaults(ShardedConfig config, RunSettings run) {
    int rows = config.table().rows();
    int keys = run.workload().map(load -> load.keys().count()).orElse(0);
    if (!config.partitioning().isOrdered() || !config.ranges().isEmpty() || keys <= rows) {
      return List.of();
    }
    return List.of(
        new ConfigProblem(
            "table.rows",
            "the key ranges are sized for "
                + rows
                + " rows, so the workload's other keys are all in the last range; set it to "
                + keys,
            false));
  }

  private static Optional<String> column(Record operation) {
    return switch (operation) {
      case Point point -> Optional.of(point.column());
      case Scan scan -> Optional.of(scan.column());
      case MultiGet many -> Optional.of(many.column());
      default -> Optional.empty();
    };
  }
}
