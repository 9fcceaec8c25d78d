package dev.faultline.fault;

import dev.faultline.values.NodeId;
import java.util.List;
import org.apiguardian.api.API;

/**
 * A fault as it happened, for people and charts.
 *
 * @param id of its action
 * @param kind the key of its effect in the scenario language: {@code partition}, {@code crash}
 * @param label a few words: {@code "n1 n2 | n3 n4 n5"}, {@code "crash n4"}
 * @param nodes whom it hit
 * @param from virtual nanoseconds
 * @param to when it ended; the end of the fault phase for one that nothing ended earlier
 * @param skipped why it did nothing; empty when it did something
 * @param spent when it could do no more: its end, or earlier for one that has had all its messages
 * @param affected whom it may make others suspect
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

  /** One that affects the nodes that it hit. */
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

  /** One that acts to its end. */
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

  /** Whether its nodes are down while it lasts, and start a new incarnation at its end. */
  public boolean takesNodesDown() {
    return switch (kind) {
      case "crash", "wipe", "kill", "stop", "upgrade" -> true;
      default -> false;
    };
  }

  /** Did operators ask for it? */
  public boolean isOrder() {
    return switch (kind) {
      case "add", "remove", "replace", "members", "transfer" -> true;
      default -> false;
    };
  }
}
