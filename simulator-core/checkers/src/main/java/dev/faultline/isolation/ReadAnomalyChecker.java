package dev.faultline.isolation;

import dev.faultline.graph.Digraph;
import dev.faultline.isolation.KeyHistory.Access;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

/** Finds the anomalies of reads that need no version order, and records each version's readers. */
final class ReadAnomalyChecker {
  private final IndexedHistory history;
  private final AnomalyCollector anomalies;
  private final boolean isList;

  /**
   * Whether every read counts. For registers, Elle infers dependencies only from external reads of
   * acknowledged writes, and looks for neither garbage reads nor future reads.
   */
  private final boolean allReads;

  ReadAnomalyChecker(IndexedHistory history, AnomalyCollector anomalies, boolean exhaustive) {
    this.history = history;
    this.anomalies = anomalies;
    isList = history.type() == KeyDataType.LIST;
    allReads = isList || exhaustive;
  }

  void check(KeyHistory key) {
    Map<List<?>, Integer> updaters = new HashMap<>();
    for (Access access : key.accesses) {
      if (history.isOk(access.transaction)) {
        checkReads(key, access);
        if (access.steps.size() > 1) {
          if (checkOwnWrites(key, access)) {
            checkInternal(key, access);
          }
          checkFutureRead(key, access);
          checkLostUpdate(key, access, updaters);
        }
      }
    }
  }

  private void checkReads(KeyHistory key, Access access) {
    for (MicroOp step : access.steps) {
      if (step instanceof MicroOp.Read read) {
        KeyVersion version = history.versionRead(key, read);
        if (allReads || read == access.externalRead()) {
          version.addReader(access.transaction);
        }
        checkIntermediateRead(version, access.transaction);
        if (!isList && !version.isInitial()) {
          checkWriter(version, access.transaction);
        }
      }
    }
  }

  /** Checks that a value that was read comes from a transaction that may have committed. */
  void checkWriter(KeyVersion version, int reader) {
    if (history.isAborted(version.writer)) {
      anomalies.add(
          AnomalyType.G1A,
          () -> "T2 observed T1's " + write(version) + ", but T1 aborted",
          version.writer,
          reader);
    } else if (allReads && version.writer == Digraph.NONE) {
      anomalies.add(
          AnomalyType.GARBAGE_READ,
          () ->
              "T1 read "
                  + MicroOperationFormatter.value(version.value)
                  + " from "
                  + MicroOperationFormatter.key(version.key)
                  + ", which no transaction wrote",
          reader);
    } else if (allReads) {
      history.markObserved(version);
    }
  }

  private void checkIntermediateRead(KeyVersion version, int reader) {
    KeyVersion next = version.overwrittenBy;
    if (next != null && version.writer != reader) {
      anomalies.add(
          AnomalyType.G1B,
          () ->
              "T2 observed the state between T1's "
                  + write(version)
                  + " and that of "
                  + MicroOperationFormatter.value(next.value),
          version.writer,
          reader);
    }
  }

  /** Checks that reads end in the transaction's earlier writes, and returns whether they do. */
  private boolean checkOwnWrites(KeyHistory key, Access access) {
    List<Object> own = new ArrayList<>();
    for (MicroOp step : access.steps) {
      if (step instanceof MicroOp.Write write) {
        if (!isList) {
          own.clear();
        }
        own.add(write.value());
      } else if (step instanceof MicroOp.Read read && !endsWith(read.values(), own)) {
        anomalies.add(
            AnomalyType.MISSED_OWN_WRITE,
            () -> contradiction(key, read.values(), own, !isList),
            access.transaction);
        return false;
      }
    }
    return true;
  }

  private static boolean endsWith(List<?> values, List<?> ending) {
    return ending.equals(values.subList(Math.max(0, values.size() - ending.size()), values.size()));
  }

  /** Axiom INT of Cerone, Bernardi and Gotsman (CONCUR 2015): reads follow from earlier steps. */
  private void checkInternal(KeyHistory key, Access access) {
    List<Object> expected = new ArrayList<>();
    boolean isWhole = false;
    for (MicroOp step : access.steps) {
      switch (step) {
        case MicroOp.Write write -> {
          if (!isList) {
            expected.clear();
            isWhole = true;
          }
          expected.add(write.value());
        }
        case MicroOp.Read read -> {
          List<?> values = read.values();
          if (isWhole && !expected.equals(values)) {
            anomalies.add(
                AnomalyType.INTERNAL,
                () -> contradiction(key, values, expected, true),
                access.transaction);
            return;
          }
          expected.clear();
          expected.addAll(values);
          isWhole = true;
        }
      }
    }
  }

  private String contradiction(KeyHistory key, List<?> values, List<?> expected, boolean isWhole) {
    return "T1 read "
        + state(key, values)
        + ", but its own earlier steps imply "
        + (isWhole ? "" : "a list that ends in ")
        + MicroOperationFormatter.state(history.type(), expected)
        + (looksEqual(values, expected) ? " (the omitted parts differ)" : "");
  }

  private boolean looksEqual(List<?> one, List<?> other) {
    String text = MicroOperationFormatter.state(history.type(), one);
    return text.contains("…") && text.equals(MicroOperationFormatter.state(history.type(), other));
  }

  private void checkFutureRead(KeyHistory key, Access access) {
    if (!allReads || access.finalWrite == null) {
      return;
    }
    Set<Object> writtenLater = new HashSet<>();
    for (MicroOp step : access.steps.reversed()) {
      if (step instanceof MicroOp.Write write) {
        writtenLater.add(write.value());
      } else if (step instanceof MicroOp.Read read && !writtenLater.isEmpty()) {
        for (Object value : read.values()) {
          if (writtenLater.contains(value)) {
            KeyVersion version = history.version(key, value);
            anomalies.add(
                AnomalyType.FUTURE_READ,
                () -> "T1 observed its own " + write(version) + " before it executed it",
                access.transaction);
            return;
          }
        }
      }
    }
  }

  private void checkLostUpdate(KeyHistory key, Access access, Map<List<?>, Integer> updaters) {
    MicroOp.Read read = access.externalRead();
    if (read != null && access.finalWrite != null) {
      Integer other = updaters.putIfAbsent(read.values(), access.transaction);
      if (other != null) {
        anomalies.add(
            AnomalyType.LOST_UPDATE,
            () ->
                "T1 and T2 both read "
                    + state(key, read.values())
                    + ", then both wrote to it and committed",
            other,
            access.transaction);
      }
    }
  }

  private String write(KeyVersion version) {
    return MicroOperationFormatter.write(history.type(), version);
  }

  private String state(KeyHistory key, List<?> values) {
    return MicroOperationFormatter.key(key)
        + " = "
        + MicroOperationFormatter.state(history.type(), values);
  }
}
