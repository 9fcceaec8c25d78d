package dev.faultline.isolation;

import dev.faultline.check.InvalidHistoryException;
import dev.faultline.graph.Digraph;
import dev.faultline.history.Operation;
import dev.faultline.history.Outcome;
import dev.faultline.isolation.KeyHistory.Access;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.Collection;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/** A history whose transactions are numbered in the order of invocation, and indexed by key. */
final class IndexedHistory {
  /** The value of a read that found nothing in a register with an initial value. */
  private enum Absent {
    NIL;

    @Override
    public String toString() {
      return "nil";
    }
  }

  private final KeyDataType type;
  private final InitialValues initialValues;
  private final List<Operation> operations;
  private final Function<Operation, Transaction> decoder;
  private final Map<Object, KeyHistory> keys = new LinkedHashMap<>();
  private final List<KeyVersion> versions = new ArrayList<>();
  private final BitSet ok = new BitSet();
  private final BitSet failed = new BitSet();
  private final BitSet observed = new BitSet();

  IndexedHistory(
      KeyDataType type,
      InitialValues initialValues,
      List<Operation> history,
      Function<Operation, Transaction> decoder) {
    this.type = type;
    this.initialValues = initialValues;
    this.decoder = decoder;
    operations = new ArrayList<>(history);
    operations.sort(Comparator.comparingLong(Operation::invoked).thenComparingLong(Operation::id));
    for (int transaction = 0; transaction < size(); transaction++) {
      switch (operation(transaction).outcome()) {
        case Outcome.Ok<?> result -> ok.set(transaction);
        case Outcome.Failed<?> failure -> failed.set(transaction);
        case Outcome.Unknown<?> unknown -> {}
      }
      for (MicroOp step : steps(transaction)) {
        switch (step) {
          case MicroOp.Read read -> indexRead(transaction, read);
          case MicroOp.Write write -> indexWrite(transaction, write);
        }
      }
    }
  }

  private void indexRead(int transaction, MicroOp.Read read) {
    if (!isOk(transaction)) {
      return;
    }
    if (type == KeyDataType.REGISTER && read.values().size() > 1) {
      throw new InvalidHistoryException(
          operation(transaction),
          "expected one value in the register "
              + MicroOperationFormatter.value(read.key())
              + ", got "
              + read.values().size());
    }
    access(key(read.key()), transaction).steps.add(read);
  }

  private void indexWrite(int transaction, MicroOp.Write write) {
    KeyHistory key = key(write.key());
    KeyVersion version = version(key, write.value());
    boolean isInitial = write.value().equals(initialValues.of(key.name));
    if (isInitial || version.writer != Digraph.NONE) {
      throw new InvalidHistoryException(
          operation(transaction),
          "expected unique writes, but "
              + MicroOperationFormatter.value(write.value())
              + (isInitial ? " is the initial value of key " : " was already written to key ")
              + MicroOperationFormatter.value(key.name));
    }
    version.writer = transaction;
    Access access = access(key, transaction);
    access.steps.add(write);
    if (access.finalWrite != null) {
      access.finalWrite.overwrittenBy = version;
    }
    access.finalWrite = version;
  }

  KeyHistory key(Object name) {
    KeyHistory key = keys.get(name);
    if (key == null) {
      key = new KeyHistory(keys.size(), name, versions.size());
      keys.put(name, key);
      versions.add(key.initial);
    }
    return key;
  }

  private static Access access(KeyHistory key, int transaction) {
    if (key.accesses.isEmpty() || key.accesses.getLast().transaction != transaction) {
      key.accesses.add(new Access(transaction));
    }
    return key.accesses.getLast();
  }

  /** Returns the version with a value; it has no writer if no transaction wrote the value. */
  KeyVersion version(KeyHistory key, Object value) {
    KeyVersion version = key.versions.get(value);
    if (version == null) {
      version = new KeyVersion(versions.size(), key, value);
      key.versions.put(value, version);
      versions.add(version);
    }
    return version;
  }

  KeyVersion versionRead(KeyHistory key, MicroOp.Read read) {
    Object value = read.values().isEmpty() ? null : read.values().getLast();
    return Objects.equals(value, initialValues.of(key.name))
        ? key.initial
        : version(key, value == null ? Absent.NIL : value);
  }

  /** Returns the value that a read of a register's version returns, or null if it is absent. */
  @Nullable Object valueOf(KeyVersion version) {
    return version.isInitial() ? initialValues.of(version.key.name) : version.value;
  }

  /** Returns all versions, by id. */
  List<KeyVersion> versions() {
    return versions;
  }

  Collection<KeyHistory> keys() {
    return keys.values();
  }

  KeyDataType type() {
    return type;
  }

  int size() {
    return operations.size();
  }

  /** Returns how many transactions may have committed. */
  int effective() {
    return size() - failed.cardinality();
  }

  boolean hasResults() {
    return !ok.isEmpty();
  }

  Operation operation(int transaction) {
    return operations.get(transaction);
  }

  List<MicroOp> steps(int transaction) {
    return decoder.apply(operation(transaction)).steps();
  }

  boolean isOk(int transaction) {
    return transaction != Digraph.NONE && ok.get(transaction);
  }

  boolean isAborted(int transaction) {
    return transaction != Digraph.NONE && failed.get(transaction);
  }

  /** Notes that a version was read, so that its writer committed if its outcome is unknown. */
  void markObserved(KeyVersion version) {
    if (version.writer != Digraph.NONE && !isAborted(version.writer)) {
      observed.set(version.writer);
    }
  }

  boolean isCommitted(int transaction) {
    return transaction != Digraph.NONE && (ok.get(transaction) || observed.get(transaction));
  }

  /** Returns whether one transaction precedes another in real time. */
  boolean precedes(int first, int second) {
    Operation earlier = operation(first);
    Operation later = operation(second);
    return isOk(first)
        && (earlier.completed() < later.invoked()
            || (first < second && earlier.process() == later.process()));
  }
}
