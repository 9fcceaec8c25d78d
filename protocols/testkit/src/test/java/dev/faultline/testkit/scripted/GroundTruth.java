package dev.faultline.testkit.scripted;

import dev.faultline.history.Operation;
import dev.faultline.servicelevel.OperationSubject;
import java.util.Comparator;
import java.util.List;
import java.util.stream.Stream;

/** The operations of a scripted run, and how precisely they show the script. */
final class GroundTruth {
  /** An incident that harms this many operations must be found. */
  static final int ENOUGH_OPERATIONS = 30;

  /** Without a stated objective, users do not notice a shorter wait. */
  private static final long NOTICEABLE_WAIT = 100_000_000;

  private final Script script;
  private final List<ScriptedOperation> operations;

  GroundTruth(Script script, List<Operation> history) {
    this.script = script;
    this.operations =
        history.stream()
            .filter(operation -> operation.intended() < script.duration())
            .map(operation -> ScriptedOperation.of(script, operation))
            .sorted(Comparator.comparingLong(ScriptedOperation::scheduled))
            .toList();
  }

  Script script() {
    return script;
  }

  Stream<ScriptedOperation> operations() {
    return operations.stream();
  }

  Stream<ScriptedOperation> operations(OperationSubject subject) {
    return operations().filter(operation -> operation.request().belongsTo(subject));
  }

  Stream<ScriptedOperation> affectedBy(int incident) {
    return operations().filter(operation -> operation.isAffectedBy(incident));
  }

  /** Returns a latency that is slow by any standard: the stated one, or far above the normal. */
  long clearlySlow() {
    return script.objective().orElse(Math.max(NOTICEABLE_WAIT, 3 * script.normalResponseTime()));
  }

  /** Returns whether an operation was lost or clearly slow. */
  boolean isHarmed(ScriptedOperation operation) {
    return operation.isLost() || operation.latency() > clearlySlow();
  }

  /** Returns whether an operation was open at the end for so long that it must count as lost. */
  boolean isOverdue(ScriptedOperation operation) {
    return operation.result() == ScriptedOperation.Result.UNFINISHED
        && operation.causes() != 0
        && script.duration() - operation.sent() > 1_000_000_000 + 2 * longestResponseTime();
  }

  private long longestResponseTime() {
    return responseTime(new Interval(0, script.duration()));
  }

  /** Returns the longest response time of a success in a period, with the slowdowns in force. */
  long responseTime(Interval period) {
    return script.normalResponseTime()
        + script.incidents().stream()
            .filter(incident -> incident.period().widenedBy(incident.delay()).overlaps(period))
            .mapToLong(Incident::delay)
            .sum();
  }

  /** Returns the arrival gap around the start of an outage: from a success to the next attempt. */
  Interval gapAtStart(OperationSubject subject, long start) {
    long before =
        operations(subject)
            .filter(operation -> operation.succeeded() && operation.processed() < start)
            .mapToLong(ScriptedOperation::scheduled)
            .max()
            .orElse(0);
    long after =
        operations(subject)
            .mapToLong(ScriptedOperation::sent)
            .filter(sent -> sent >= start)
            .min()
            .orElse(script.duration());
    return withResponseTime(new Interval(before, Math.min(after, script.duration())));
  }

  /** Returns the arrival gap around the end of an outage: from an attempt to the next success. */
  Interval gapAtEnd(OperationSubject subject, long end) {
    long before =
        operations(subject)
            .mapToLong(ScriptedOperation::sent)
            .filter(sent -> sent < end)
            .max()
            .orElse(0);
    long after =
        operations(subject)
            .filter(operation -> operation.succeeded() && operation.processed() >= end)
            .mapToLong(ScriptedOperation::processed)
            .min()
            .orElse(script.duration());
    return withResponseTime(new Interval(before, after));
  }

  private Interval withResponseTime(Interval gap) {
    return gap.widenedBy(responseTime(gap));
  }

  /** Returns the longest time in an incident without an operation that it harmed. */
  long longestGapBetweenHarmed(int incident) {
    Interval period = script.incidents().get(incident).period();
    long previous = period.from();
    long longest = 0;
    for (long sent :
        affectedBy(incident)
            .filter(this::isHarmed)
            .mapToLong(ScriptedOperation::sent)
            .sorted()
            .toArray()) {
      longest = Math.max(longest, sent - previous);
      previous = sent;
    }
    return Math.max(longest, period.to() - previous);
  }

  /**
   * Returns when an incident is over for the clients. If they can have only a few operations open,
   * those that it affected occupy them, and others queue up behind these.
   */
  long endOfBacklog(int incident) {
    long end = script.incidents().get(incident).period().to();
    if (script.load().open().isUnlimited()) {
      return end;
    }
    end = Math.max(end, affectedBy(incident).mapToLong(ScriptedOperation::ended).max().orElse(0));
    for (ScriptedOperation operation : operations) {
      if (operation.scheduled() <= end && operation.queueTime() > 0) {
        end = Math.max(end, operation.ended());
      }
    }
    return end;
  }

  /** Returns the share of the load that the script gives a subject. */
  double share(OperationSubject subject) {
    Script.Load load = script.load();
    double selected = 0;
    double all = 0;
    for (int region = 0; region < script.regions(); region++) {
      double rate =
          load.loop() == Script.Loop.CLOSED
              ? 1.0 / (load.think() + script.latency(region, 0.5))
              : 1;
      all += rate;
      for (int shard = 0; shard < script.shards(); shard++) {
        for (String kind : List.of("get", "put", "append")) {
          if (new Request(kind, shard, region, 0).belongsTo(subject)) {
            double ofKind = kind.equals("get") ? load.readShare() : (1 - load.readShare()) / 2;
            selected += rate * ofKind / script.shards();
          }
        }
      }
    }
    return Math.min(1, selected / all);
  }
}
