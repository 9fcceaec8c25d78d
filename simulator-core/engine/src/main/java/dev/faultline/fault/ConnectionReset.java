package dev.faultline.fault;

import dev.faultline.values.NodeId;
import dev.faultline.values.Require;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;

/**
 * Resets one TCP connection between a request and its response. The fault waits for the next
 * matching response, and ends with it.
 *
 * @param from the nodes that open the connection and send the request; empty for all
 * @param to the nodes that accept it and respond; empty for all
 * @param port the port on which they accept it; empty for any
 */
public record ConnectionReset(List<NodeId> from, List<NodeId> to, Optional<Integer> port)
    implements Effect {
  public static final int MAX_PORT = 65_535;

  public ConnectionReset {
    from = List.copyOf(from);
    to = List.copyOf(to);
    port.ifPresent(number -> Require.between("port", number, 1, MAX_PORT));
  }

  @Override
  public FaultKind kind() {
    return FaultKind.RESET;
  }

  @Override
  public String label(String names) {
    return "reset " + connections();
  }

  /** Returns {@code n1 → n2:8080}. */
  String connections() {
    return FaultLabels.arrow(from, to) + port.map(number -> ":" + number).orElse("");
  }

  /** Like a fault on single messages, it acts once, and can be repeated without {@code for}. */
  @Override
  public boolean isLasting() {
    return false;
  }

  @Override
  public Effects.Undo begin(Effects world, List<NodeId> nodes, Consumer<FaultEnd> whenOver) {
    return world.reset(this, whenOver);
  }
}
