package dev.faultline.fault;

import dev.faultline.values.NodeId;
import java.util.List;
import java.util.Optional;

/**
 * The record of an injected or skipped fault, for summaries and charts.
 *
 * @param id the id of its action
 * @param kind that of its effect
 * @param label a short description: {@code "n1 n2 | n3 n4 n5"}, {@code "crash n4"}
 * @param nodes the nodes that it hit
 * @param from when it began, in virtual nanoseconds
 * @param to when it ended; at the latest, the end of the fault phase
 * @param skipped why it had no effect; empty if it had one
 * @param spent when its impact ended; before {@code to} if a message fault reached its count
 * @param affected the nodes that it may cause others to suspect
 * @param extent the data behind the label
 * @param settled until when it can lose operations. That is {@code spent}, unless it is a rollout
 *     or drain, which ends before the pods that it removes have exited and left all routes
 * @param isIdle whether it was injected, but nothing noticed it
 * @param failedCommand present for an admin command that was refused or given up
 */
public record FaultSpan(
    String id,
    FaultKind kind,
    String label,
    List<NodeId> nodes,
    long from,
    long to,
    String skipped,
    long spent,
    Affected affected,
    FaultLabelDetails extent,
    long settled,
    boolean isIdle,
    Optional<FailedAdminCommand> failedCommand) {
  public FaultSpan {
    nodes = List.copyOf(nodes);
  }

  /** Creates the record of a fault whose impact lasts until the fault ends. */
  public FaultSpan(
      String id,
      FaultKind kind,
      String label,
      List<NodeId> nodes,
      long from,
      long to,
      String skipped) {
    this(
        id,
        kind,
        label,
        nodes,
        from,
        to,
        skipped,
        to,
        new Affected(nodes, kind == FaultKind.PARTITION),
        FaultLabelDetails.NONE,
        to,
        /* isIdle= */ false,
        Optional.empty());
  }

  /** Returns whether the fault keeps its nodes down while it lasts, and then restarts them. */
  public boolean takesNodesDown() {
    return kind.takesNodesDown();
  }

  /** Returns whether this is an admin command rather than a failure. */
  public boolean isOrder() {
    return kind.isAdminCommand();
  }

  /** Returns whether the events of this fault have the given type in a trace. */
  public boolean isOfType(String eventType) {
    return kind.word().equals(eventType);
  }

  /** Returns the label, after the kind for a partition, whose label is only the cut. */
  public String title() {
    boolean wasInjected = skipped.isEmpty() || to > from;
    return wasInjected && kind == FaultKind.PARTITION ? kind + " " + label : label;
  }

  /**
   * Returns whether the fault had an effect on the system. One that was injected can still have
   * none, such as a clock jump on a node that never reads its clock.
   */
  public boolean hasActed() {
    return skipped.isEmpty() && !isIdle;
  }

  /** Returns whether both faults were active at some time. */
  public boolean overlaps(FaultSpan other) {
    return other.from() < spent() && from() < other.spent();
  }
}
