package dev.faultline.maelstrom.workload.linkv;

import dev.faultline.history.Operation;
import dev.faultline.history.Outcome;
import dev.faultline.maelstrom.workload.NumberedArguments;
import dev.faultline.maelstrom.workload.linkv.LinKvOperation.Cas;
import dev.faultline.maelstrom.workload.linkv.LinKvOperation.Read;
import dev.faultline.maelstrom.workload.linkv.LinKvOperation.Write;
import dev.faultline.service.Chooser;
import dev.faultline.service.Service;
import dev.faultline.workload.OperationGenerator;
import dev.faultline.workload.WorkloadSettings;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;

/**
 * Generates operations as Jepsen's test of linearizable registers does. Clients form groups of two
 * for each node, and each group has its own key. Half of a group only reads, so that reads go on
 * while the writes wait for their timeouts.
 */
final class LinKvGenerator implements OperationGenerator {
  private static final int VALUES = 5;

  /**
   * Each unknown write adds a process, and the cost of the check is exponential in their number.
   */
  private static final int MAX_PROCESSES_PER_KEY = 20;

  private final WorkloadSettings settings;
  private final int nodes;
  private final boolean reservesReaders;

  /** The keys that have replaced those with which the groups began; never iterated. */
  private final Map<Long, Long> replacements = new HashMap<>();

  /** For each key, the ids of the writes with an unknown outcome; never iterated. */
  private final Map<Long, Set<Long>> unknownWrites = new HashMap<>();

  private long unusedKey;

  /** Without reserved readers, every client follows the mix. */
  LinKvGenerator(WorkloadSettings settings, int nodes, boolean reservesReaders) {
    this.settings = settings;
    this.nodes = nodes;
    this.reservesReaders = reservesReaders;
    this.unusedKey = (long) Math.ceilDiv(settings.clients(), groupSize()) * settings.keys().count();
  }

  static Write write(long key, Chooser choose) {
    return new Write(key, value(choose));
  }

  static Cas cas(long key, Chooser choose) {
    return new Cas(key, value(choose), value(choose));
  }

  private static long value(Chooser choose) {
    return choose.number(VALUES) - 1;
  }

  private int groupSize() {
    return 2 * nodes;
  }

  @Override
  public Record next(int client, Service.Kind kind, Chooser choose) {
    choose.last().ifPresent(this::observe);
    int group = client / groupSize();
    int keys = settings.keys().count();
    long key = currentKey((long) group * keys + NumberedArguments.key(choose) % keys);
    if (!reservesReaders || (group + 1) * groupSize() > settings.clients()) {
      return kind.readsOnly()
          ? new Read(key)
          : kind.type() == Write.class ? write(key, choose) : cas(key, choose);
    }
    if (client % groupSize() < nodes) {
      return new Read(key);
    }
    return choose.number(3) == 1 ? write(key, choose) : cas(key, choose);
  }

  private void observe(Operation ended) {
    if (ended.outcome() instanceof Outcome.Unknown && !(ended.operation() instanceof Read)) {
      long key = ((LinKvOperation) ended.operation()).key();
      unknownWrites.computeIfAbsent(key, first -> new HashSet<>()).add(ended.id());
    }
  }

  private long currentKey(long firstKey) {
    long key = replacements.getOrDefault(firstKey, firstKey);
    int unknown = unknownWrites.getOrDefault(key, Set.of()).size();
    if (unknown == 0 || groupSize() + unknown <= MAX_PROCESSES_PER_KEY) {
      return key;
    }
    replacements.put(firstKey, unusedKey);
    return unusedKey++;
  }
}
