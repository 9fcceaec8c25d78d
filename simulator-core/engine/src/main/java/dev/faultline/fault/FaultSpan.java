package dev.faultline.fault;

import dev.faultline.values.NodeId;
import java.util.List;
import org.apiguardian.api.API;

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
@API(status = API.Status.STABLE)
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
    nodes = List.copyOf(nodes);
  }

  /** Creates a fault record in which only the nodes that were hit may be suspected of failing. */
  public FaultSpan(
      String id,
      String kind,
      String label,
      List<NodeId> nodes,
      long from,
      long to,
      String skipped,
      long spent) {
    this(
        id,
        kind,
        label,
        nodes,
        from,
        to,
        skipped,
        spent,
        new Affected(nodes, kind.equals("partition")));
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
    this(id, kind, label, nodes, from, to, skipped, to);
  }

  /** Returns whether the fault keeps its nodes down while it lasts, and then restarts them. */
  public boolean takesNodesDown() {
    return switch (kind) {
      case "crash", "wipe", "kill", "stop", "upgrade" -> true;
      default -> false;
    };
  }

  /** Returns whether this is an admin command rather than a failure. */
  public boolean isOrder() {
    return switch (kind) {
      case "add", "remove", "replace", "members", "transfer", "rollout", "drain" -> true;
      default -> false;
    };
  }
}
