package dev.faultline.protocols.coordination.service;

import dev.faultline.check.Finding;
import dev.faultline.history.Operation;
import dev.faultline.protocols.coordination.CoordinationFact.Step;
import dev.faultline.protocols.coordination.service.TreeOperation.Create;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.TreeMap;
import java.util.stream.LongStream;
import java.util.stream.Stream;

/**
 * Linearizes operations against a known order of changes, without backtracking. In order of
 * completion, each takes the earliest revision that explains its result and is not before that of a
 * preceding operation. The earliest one leaves the most choices to the operations that follow.
 */
final class RevisionOrderLinearizer {
  private final List<AppliedTreeChange> changes;
  private final List<DataTreeOperationSpec> calls;
  private final VersionedDataTree tree;

  /** The call with the highest revision among those completed, at each time at which that rose. */
  private final NavigableMap<Long, Placed> highest = new TreeMap<>();

  // Never iterated.
  private final Map<Long, Placed> lastOfProcess = new HashMap<>();
  private final Map<Long, DataTreeOperationSpec> writerOfRevision = new HashMap<>();

  private record Placed(DataTreeOperationSpec call, long revision) {}

  /** Takes the changes from revision 1, and the calls in order of completion. */
  RevisionOrderLinearizer(List<AppliedTreeChange> changes, List<DataTreeOperationSpec> calls) {
    this.changes = changes;
    this.calls = calls;
    this.tree = new VersionedDataTree(PreloadedZnodes.infer(changes, calls));
  }

  /** Explains the first call for which there is no revision. */
  Optional<Finding> findAnomaly() {
    for (DataTreeOperationSpec call : calls) {
      applyChangesUntil(call.operation().completed());
      Optional<Placed> predecessor = predecessor(call.operation());
      long from = predecessor.map(Placed::revision).orElse(0L);
      OptionalLong revision =
          call.isWrite() ? revisionOfWrite(call, from) : revisionsOfRead(call, from).findFirst();
      if (revision.isEmpty()) {
        return Optional.of(
            predecessor
                .flatMap(before -> staleRead(call, before))
                .orElseGet(() -> impossibleResult(call, from)));
      }
      place(new Placed(call, revision.getAsLong()));
    }
    return Optional.empty();
  }

  private void applyChangesUntil(long time) {
    for (int next = tree.latestRevision();
        next < changes.size() && changes.get(next).time() <= time;
        next++) {
      tree.apply(changes.get(next).step());
    }
  }

  private Optional<Placed> predecessor(Operation operation) {
    return Stream.concat(
            Stream.ofNullable(highest.lowerEntry(operation.invoked())).map(Map.Entry::getValue),
            Stream.ofNullable(lastOfProcess.get(operation.process())))
        .max(Comparator.comparingLong(Placed::revision));
  }

  private OptionalLong revisionOfWrite(DataTreeOperationSpec call, long after) {
    return matchingChanges(call, after)
        .filter(revision -> call.fits(tree, revision - 1))
        .findFirst();
  }

  /** Returns the revisions that made the requested change and belong to no other call. */
  private LongStream matchingChanges(DataTreeOperationSpec call, long after) {
    return call.revision()
        .map(LongStream::of)
        .orElseGet(() -> candidates(call, after))
        .filter(revision -> revision > after && revision <= tree.latestRevision())
        .filter(revision -> !writerOfRevision.containsKey(revision))
        .filter(revision -> call.requested(step(revision)));
  }

  private LongStream revisionsOfRead(DataTreeOperationSpec call, long from) {
    return candidates(call, from).filter(revision -> call.fits(tree, revision));
  }

  /**
   * Returns the revisions at which the result may change. That of a create also depends on
   * ancestors and on the revision itself.
   */
  private LongStream candidates(DataTreeOperationSpec call, long from) {
    return call.operation().operation() instanceof Create
        ? LongStream.rangeClosed(from, tree.latestRevision())
        : LongStream.iterate(
            from,
            revision -> revision <= tree.latestRevision(),
            revision -> tree.nextChange(call.path(), revision));
  }

  private Step step(long revision) {
    return changes.get((int) revision - 1).step();
  }

  private void place(Placed placed) {
    Operation operation = placed.call().operation();
    lastOfProcess.put(operation.process(), placed);
    if (placed.call().isWrite()) {
      writerOfRevision.put(placed.revision(), placed.call());
    }
    if (highest.isEmpty() || highest.lastEntry().getValue().revision() < placed.revision()) {
      highest.put(operation.completed(), placed);
    }
  }

  private Finding impossibleResult(DataTreeOperationSpec call, long from) {
    LongStream revisions =
        call.isWrite()
            ? matchingChanges(call, from).map(revision -> revision - 1)
            : candidates(call, from);
    Map<TreeResult, Long> expected = new LinkedHashMap<>();
    revisions.forEachOrdered(
        revision -> expected.putIfAbsent(call.expectedResult(tree, revision), revision));
    return expected.isEmpty()
        ? DataTreeAnomalyDescriber.missingChange(call, from)
        : DataTreeAnomalyDescriber.wrongResult(call, expected);
  }

  private Optional<Finding> staleRead(DataTreeOperationSpec call, Placed predecessor) {
    OptionalLong lastValid = call.isWrite() ? OptionalLong.empty() : revisionsOfRead(call, 0).max();
    if (lastValid.isEmpty()) {
      return Optional.empty();
    }
    long missed = candidates(call, lastValid.getAsLong()).skip(1).findFirst().orElseThrow();
    DataTreeOperationSpec earlier =
        Optional.ofNullable(writerOfRevision.get(missed))
            .filter(writer -> writer.operation().completed() < call.operation().invoked())
            .orElse(predecessor.call());
    return Optional.of(DataTreeAnomalyDescriber.staleRead(earlier, call, step(missed)));
  }
}
