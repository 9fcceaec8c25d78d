package dev.faultline.histories;

import dev.faultline.histories.syntax.ParsedValueHelpers;
import dev.faultline.history.Operation;
import dev.faultline.values.IntList;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.stream.IntStream;

/** Operations in ascending order of their ids, with their lines. */
final class OperationsWithLineNumbers {
  private final List<Operation> operations = new ArrayList<>();
  private final IntList invocationLines = new IntList();
  private final IntList completionLines = new IntList();
  private final boolean realTimes;

  OperationsWithLineNumbers(boolean realTimes) {
    this.realTimes = realTimes;
  }

  void add(Operation operation, long invocationLine, long completionLine) {
    if (!operations.isEmpty() && operation.id() <= operations.getLast().id()) {
      throw ParsedValueHelpers.expected(
          "an id above that of the previous operation, " + operations.getLast().id(),
          operation.id());
    }
    ParsedValueHelpers.require(
        completionLine <= Integer.MAX_VALUE, "expected fewer than 2^31 lines");
    operations.add(operation);
    invocationLines.add((int) invocationLine);
    completionLines.add((int) completionLine);
  }

  List<Operation> list() {
    return Collections.unmodifiableList(operations);
  }

  boolean hasRealTimes() {
    return realTimes;
  }

  long invocationLine(long id) {
    return invocationLines.get(indexOf(id));
  }

  long completionLine(long id) {
    return completionLines.get(indexOf(id));
  }

  /** An id is its index, unless lines were removed from the history of a run. */
  private int indexOf(long id) {
    if (id >= 0 && id < operations.size() && operations.get((int) id).id() == id) {
      return (int) id;
    }
    return IntStream.range(0, operations.size())
        .filter(i -> operations.get(i).id() == id)
        .findFirst()
        .orElseThrow(() -> new IllegalArgumentException("the history has no operation " + id));
  }
}
