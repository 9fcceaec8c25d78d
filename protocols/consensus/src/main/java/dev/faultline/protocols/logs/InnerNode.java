package dev.faultline.protocols.logs;

import dev.faultline.network.Envelope;
import dev.faultline.node.Node;
import dev.faultline.node.Shutdown;
import dev.faultline.node.Termination;
import dev.faultline.values.NodeId;

/**
 * An adapter that runs a node of an embedded system, such as a Raft server, as a node of the
 * enclosing system.
 *
 * @param <M> the message type of the enclosing system, whose {@link Envelope}s wrap the inner
 *     messages
 * @param <N> the message type of the embedded system
 */
public record InnerNode<M, N>(Node<N> program, Class<N> messages) implements Node<M> {
  @Override
  public void start() {
    program.start();
  }

  @Override
  public void receive(NodeId from, M message) {
    if (message instanceof Envelope envelope && messages.isInstance(envelope.content())) {
      program.receive(from, messages.cast(envelope.content()));
    }
  }

  @Override
  public void stop(Shutdown shutdown) {
    program.stop(shutdown);
  }

  @Override
  public void terminated(Termination how) {
    program.terminated(how);
  }

  @Override
  public Record view() {
    return program.view();
  }
}
