package dev.faultline.isolation;

import dev.faultline.graph.Digraph;
import dev.faultline.isolation.KeyHistory.Access;
import dev.faultline.isolation.KeyVersion.Evidence;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

/** Infers the version order of a list from its longest read, of which all others are prefixes. */
final class ListVersionOrder {
  private final IndexedHistory history;
  private final AnomalyCollector anomalies;
  private final ReadAnomalyChecker readChecks;
  private final boolean exhaustive;

  private record Observation(int reader, List<?> elements) {}

  ListVersionOrder(
      IndexedHistory history,
      AnomalyCollector anomalies,
      ReadAnomalyChecker readChecks,
      boolean exhaustive) {
    this.history = history;
    this.anomalies = anomalies;
    this.readChecks = readChecks;
    this.exhaustive = exhaustive;
  }

  void infer(KeyHistory key) {
    List<Observation> reads = observations(key);
    Observation longest = longest(reads);
    Set<KeyVersion> order = checkElements(key, longest);
    reads.forEach(read -> checkPrefix(key, read, longest));
    checkDirtyUpdates(order, longest.reader);
    KeyVersion last = key.initial;
    for (KeyVersion version : order) {
      last.addSuccessor(version, Evidence.OBSERVED);
      last = version;
    }
    for (KeyVersion version : key.versions.values()) {
      if (!order.contains(version)) {
        last.addSuccessor(version, Evidence.NEVER_READ);
      }
    }
    if (exhaustive) {
      checkProgramOrder(key, order, longest.reader);
    }
  }

  /** Finds the lost updates in which only one of the two writers read the list. */
  void checkInterveningAppends(KeyHistory key) {
    Observation longest = longest(observations(key));
    key.accesses.forEach(access -> checkInterveningAppend(key, access, longest));
  }

  private static Observation longest(List<Observation> reads) {
    return reads.stream()
        .max(Comparator.comparingInt(read -> read.elements.size()))
        .orElse(new Observation(Digraph.NONE, List.of()));
  }

  private static List<Observation> observations(KeyHistory key) {
    List<Observation> reads = new ArrayList<>();
    for (Access access : key.accesses) {
      for (MicroOp step : access.steps) {
        if (step instanceof MicroOp.Read read) {
          reads.add(new Observation(access.transaction, read.values()));
        }
      }
    }
    return reads;
  }

  /** Checks each element of a list, and returns the distinct versions in order. */
  private Set<KeyVersion> checkElements(KeyHistory key, Observation read) {
    Set<KeyVersion> distinct = new LinkedHashSet<>();
    for (Object element : read.elements) {
      KeyVersion version = history.version(key, element);
      if (distinct.add(version)) {
        readChecks.checkWriter(version, read.reader);
      } else {
        anomalies.add(
            AnomalyType.DUPLICATE_ELEMENTS,
            () ->
                "T1 found "
                    + MicroOperationFormatter.value(element)
                    + " more than once in "
                    + MicroOperationFormatter.key(key),
            read.reader);
      }
    }
    return distinct;
  }

  private void checkPrefix(KeyHistory key, Observation read, Observation longest) {
    for (int i = 0; i < read.elements.size(); i++) {
      Object one = read.elements.get(i);
      Object other = longest.elements.get(i);
      if (!one.equals(other)) {
        int position = i + 1;
        anomalies.add(
            AnomalyType.INCOMPATIBLE_ORDER,
            () ->
                "T1 found "
                    + MicroOperationFormatter.value(one)
                    + " as element "
                    + position
                    + " of "
                    + MicroOperationFormatter.key(key)
                    + (read.reader == longest.reader
                        ? ", but its other read found "
                        : ", but T2 found ")
                    + MicroOperationFormatter.value(other),
            read.reader,
            longest.reader);
        checkElements(key, read);
        return;
      }
    }
  }

  private void checkDirtyUpdates(Set<KeyVersion> order, int reader) {
    KeyVersion aborted = null;
    for (KeyVersion version : order) {
      if (aborted == null && history.isAborted(version.writer)) {
        aborted = version;
      } else if (aborted != null && history.isOk(version.writer)) {
        KeyVersion dirty = aborted;
        anomalies.add(
            AnomalyType.DIRTY_UPDATE,
            () ->
                "T2 committed its "
                    + MicroOperationFormatter.write(KeyDataType.LIST, version)
                    + " on top of T1's append of "
                    + MicroOperationFormatter.value(dirty.value)
                    + ", but T1 aborted",
            dirty.writer,
            version.writer,
            reader);
        aborted = null;
      }
    }
  }

  /** Finds an append between a transaction's last read and its own append: Adya's G-cursor. */
  private void checkInterveningAppend(KeyHistory key, Access access, Observation longest) {
    int reads = 0;
    while (reads < access.steps.size() && access.steps.get(reads) instanceof MicroOp.Read) {
      reads++;
    }
    if (access.finalWrite == null
        || reads == 0
        || !(access.steps.get(reads - 1) instanceof MicroOp.Read read)
        || read.values().size() >= longest.elements.size()
        || !read.values().equals(longest.elements.subList(0, read.values().size()))) {
      return;
    }
    KeyVersion next = history.version(key, longest.elements.get(read.values().size()));
    if (next.writer != access.transaction && history.isCommitted(next.writer)) {
      anomalies.add(
          AnomalyType.LOST_UPDATE,
          () ->
              "T1 read "
                  + MicroOperationFormatter.key(key)
                  + " = "
                  + MicroOperationFormatter.state(KeyDataType.LIST, read.values())
                  + " and then appended to it, but T2's append of "
                  + MicroOperationFormatter.value(next.value)
                  + " came in between",
          access.transaction,
          next.writer,
          longest.reader);
    }
  }

  /** Checks that a transaction's own appends are in its order, which no dependency expresses. */
  private void checkProgramOrder(KeyHistory key, Set<KeyVersion> order, int reader) {
    Map<KeyVersion, Integer> positions = new HashMap<>();
    order.forEach(version -> positions.put(version, positions.size()));
    for (KeyVersion version : key.versions.values()) {
      KeyVersion next = version.overwrittenBy;
      if (next != null
          && positions.getOrDefault(next, order.size())
              < positions.getOrDefault(version, order.size())) {
        anomalies.add(
            AnomalyType.INCOMPATIBLE_ORDER,
            () ->
                "T1's "
                    + MicroOperationFormatter.write(KeyDataType.LIST, next)
                    + " was read without its earlier append of "
                    + MicroOperationFormatter.value(version.value)
                    + " before it",
            version.writer,
            reader);
      }
    }
  }
}
