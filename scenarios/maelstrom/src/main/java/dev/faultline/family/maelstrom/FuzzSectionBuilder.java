package dev.faultline.family.maelstrom;

import static dev.faultline.family.maelstrom.MaelstromOption.AVAILABILITY;
import static dev.faultline.family.maelstrom.MaelstromOption.BIN;
import static dev.faultline.family.maelstrom.MaelstromOption.CONCURRENCY;
import static dev.faultline.family.maelstrom.MaelstromOption.LATENCY;
import static dev.faultline.family.maelstrom.MaelstromOption.NEMESIS;
import static dev.faultline.family.maelstrom.MaelstromOption.NODES;
import static dev.faultline.family.maelstrom.MaelstromOption.NODE_COUNT;
import static dev.faultline.family.maelstrom.MaelstromOption.RATE;
import static dev.faultline.family.maelstrom.MaelstromOption.TIME_LIMIT;

import dev.faultline.maelstrom.workload.MaelstromWorkload;
import dev.faultline.maelstrom.workload.ids.UniqueIdsWorkload;
import dev.faultline.scenario.ScenarioOptionsPlugin.Line;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

/** Builds the section {@code fuzz}, which limits a campaign to what the options claim of a node. */
final class FuzzSectionBuilder {
  private final OptionValues values;
  private final MaelstromWorkload workload;
  private final List<Line> entries = new ArrayList<>();

  FuzzSectionBuilder(OptionValues values, MaelstromWorkload workload) {
    this.values = values;
    this.workload = workload;
  }

  /** Adds an entry, which holds in every seed. */
  void fix(MaelstromOption cause, String entry) {
    entries.add(new Line("  " + entry, cause.option()));
  }

  /** Returns the section, given the kinds of fault that the user asks for. */
  List<Line> build(List<String> faults, boolean hasGate) {
    if (!values.hasAny(NODE_COUNT, NODES, CONCURRENCY)) {
      // Ids that join a node's name and a counter collide only between n1 and n10 or later. Other
      // workloads may need more time than the final reads allow to reach that many nodes.
      String large = workload instanceof UniqueIdsWorkload ? ", 12" : "";
      fix(NODE_COUNT, "nodes: { oneOf: [2, 3, 3, 3, 3, 4, 5, 5" + large + "] }");
    }
    // A command that comes from Maelstrom, where it injects no partition, must not get one here.
    boolean statesFaults =
        values.hasAny(
            NEMESIS, NODE_COUNT, NODES, TIME_LIMIT, RATE, CONCURRENCY, LATENCY, AVAILABILITY);
    List<String> kinds = new ArrayList<>(statesFaults ? faults : List.of("partition"));
    List<String> kept = new ArrayList<>();
    if (values.hasAny(LATENCY)) {
      kept.add("network");
    } else {
      kinds.addAll(List.of("delay", "clog"));
    }
    fix(NEMESIS, "faults: [" + String.join(", ", kinds) + "]");
    if (hasGate) {
      kept.add("checks");
    }
    if (!kept.isEmpty()) {
      fix(LATENCY, "keep: [" + String.join(", ", kept) + "]");
    }
    return Stream.concat(Stream.of(new Line("fuzz:", BIN.option())), entries.stream()).toList();
  }
}
