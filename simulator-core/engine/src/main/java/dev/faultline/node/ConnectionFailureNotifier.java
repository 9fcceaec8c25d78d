package dev.faultline.node;

import dev.faultline.engine.Event;
import dev.faultline.network.Addresses;
import dev.faultline.trace.EventKind;
import dev.faultline.trace.KernelHandlerNames;
import dev.faultline.trace.TypeName;
import dev.faultline.values.NodeId;
import java.util.List;
import java.util.function.Consumer;

/**
 * Reports refused and broken connections to the {@link ConnectionListener}s on a machine. The calls
 * to the listener are lambdas of {@link Machine}, because reported stack traces end at that class.
 */
final class ConnectionFailureNotifier {
  private static final TypeName REFUSED = TypeName.of(KernelHandlerNames.REFUSED);
  private static final TypeName DISCONNECTED = TypeName.of(KernelHandlerNames.DISCONNECTED);

  /** The payload that traces show for a connection event: the peer at the other end. */
  private record Peer(NodeId peer) {}

  private ConnectionFailureNotifier() {}

  static <M> void refused(
      Machine<M> machine,
      Event event,
      Addresses ends,
      Consumer<ConnectionListener<M>> notification) {
    notifySessions(machine, event, REFUSED, ends.receiver(), List.of(ends.sender()), notification);
  }

  static <M> void disconnected(
      Machine<M> machine, Event event, NodeId peer, Consumer<ConnectionListener<M>> notification) {
    List<NodeId> all =
        machine.program() instanceof MultiSessionNode<M> host
            ? host.sessions()
            : List.of(machine.id());
    notifySessions(machine, event, DISCONNECTED, peer, all, notification);
  }

  /** Runs one handler that notifies those of the given sessions that are listeners. */
  @SuppressWarnings("unchecked") // A node listens for the messages of its own protocol.
  private static <M> void notifySessions(
      Machine<M> machine,
      Event event,
      TypeName type,
      NodeId peer,
      List<NodeId> sessions,
      Consumer<ConnectionListener<M>> notification) {
    Runnable handler =
        () -> {
          for (NodeId session : sessions) {
            Node<M> node = machine.program();
            Node<M> program =
                node instanceof MultiSessionNode<M> host ? host.session(session) : node;
            if (program instanceof ConnectionListener<?> listener) {
              notification.accept((ConnectionListener<M>) listener);
            }
          }
        };
    machine.call(event, EventKind.TIMER, type, new Peer(peer), handler);
  }
}
