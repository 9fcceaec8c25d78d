package dev.faultline.fault;

import dev.faultline.values.NodeId;
import dev.faultline.values.RecordExtensions;
import java.util.List;
import java.util.Optional;

/**
 * The record of an injected or skipped fault, for summaries and charts.
 *
 * @param id the id of its action
 * @param kind the key of its effect in the scenario language: {@code partition}, {@code crash}
 * @param label a short description: {@code "n1 n2 | n3 n4 n5"}, {@code "crash n4"}
 * @param nodes the nodes that it hit
 * @param from when it began, in virtual nanoseconds
 * @param to when it ended; at the latest, the end of the fault phase
 * @param skipped why it had no effect; empty if it had one
 * @param spent when its impact ended; before {@code to} if a message fault reached its count
 * @param affected the nodes that it may cause others to suspect
 */
public record FaultSpan(
    String id,
    String kind,
    String label,
    List<NodeId> nodes,
    long from,
    long to,
    String skipped,
    long spent,
    Affected affected) {
  public FaultSpan {
    nodes = RecordExtensions.copyOf(nodes);
  }

  /** Creates the record of a fault whose impact lasts until the fault ends. */
  public FaultSpan(
      String id,
      String kind,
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
        new Affected(nodes, EffectKind.of(kind) == EffectKind.PARTITION));
  }

  /** Returns whether the fault keeps its nodes down while it lasts, and then restarts them. */
  public boolean takesNodesDown() {
    return effectKind().takesNodesDown();
  }

  /** Returns whether this is an admin command rather than a failure. */
  public boolean isOrder() {
    return effectKind().isAdminCommand();
  }

  public EffectKind effectKind() {
    return EffectKind.of(kind);
  }

  /** Returns whether the events of this fault have the given type in a trace. */
  public boolean isOfType(String eventType) {
    return kind.equals(eventType);
  }

  /** Returns the label, after the kind for a partition, whose label is only the cut. */
  public String title() {
    boolean wasInjected = skipped.isEmpty() || to > from;
    return wasInjected && effectKind() == EffectKind.PARTITION ? kind + " " + label : label;
  }

  /** Returns the data behind the label. It follows from the label, so equality ignores it. */
  public FaultLabelDetails extent() {
    return RecordExtensions.in(nodes).get(FaultLabelDetails.class).orElse(FaultLabelDetails.NONE);
  }

  /**
   * Returns until when the fault can lose operations. A rollout or drain ends before the pods that
   * it removes have exited and left all routes. For other faults, this is {@link #spent}.
   */
  public long settled() {
    return RecordExtensions.in(nodes).get(Settled.class).map(Settled::time).orElse(spent);
  }

  /** Stores {@link #settled}. It follows from the run, so equality ignores it. */
  record Settled(long time) {}

  /**
   * Returns whether the fault had an effect on the system. One that was injected can still have
   * none, such as a clock jump on a node that never reads its clock.
   */
  public boolean hasActed() {
    return skipped.isEmpty() && RecordExtensions.in(nodes).get(Idle.class).isEmpty();
  }

  /** Marks a fault that has not {@linkplain #hasActed acted}. Equality ignores it too. */
  record Idle() {}

  /** Returns the admin command of this span if it was refused or given up. */
  Optional<FailedAdminCommand> failedCommand() {
    return FailedAdminCommand.ofLabel(label);
  }
}
