package dev.faultline.protocols.mapreduce.master;

import dev.faultline.protocols.mapreduce.AttemptSpec;
import dev.faultline.protocols.mapreduce.MapReduceMessage.Assignment;
import dev.faultline.protocols.mapreduce.MapReduceMessage.WorkerReport;
import dev.faultline.protocols.mapreduce.MasterId;
import dev.faultline.values.NodeId;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;

/** A master's state of a worker. */
final class WorkerState {
  final NodeId node;
  final int index;
  final List<TaskAttemptState> attempts = new ArrayList<>();

  /** The complete tasks whose output it has. */
  final Set<TaskState> outputs = new LinkedHashSet<>();

  boolean registered;

  /** Whether its attempts have changed since the last assignment. */
  boolean changed;

  private long session;
  private long sequence;
  private long version;
  private long heardAt;

  /**
   * The latest version when the session became known. No earlier session can have seen a later one.
   */
  private long versionAtSessionStart;

  WorkerState(NodeId node, int index) {
    this.node = node;
    this.index = index;
  }

  boolean isNewSession(WorkerReport report) {
    return report.session() != session;
  }

  /** Returns whether a report is a duplicate, or was overtaken by another. */
  boolean isStale(WorkerReport report) {
    return isNewSession(report)
        ? report.version() <= versionAtSessionStart
        : report.sequence() <= sequence;
  }

  void heard(WorkerReport report, long now) {
    if (isNewSession(report)) {
      session = report.session();
      versionAtSessionStart = version;
    }
    sequence = report.sequence();
    heardAt = now;
  }

  long silentNanos(long now) {
    return now - heardAt;
  }

  Assignment nextAssignment(MasterId master, boolean ping) {
    changed = false;
    AttemptSpec[] specs = new AttemptSpec[attempts.size()];
    for (int i = 0; i < specs.length; i++) {
      specs[i] = attempts.get(i).spec();
    }
    return new Assignment(master, session, ++version, ping, List.of(specs));
  }
}
