package dev.faultline.protocols.logs;

import dev.faultline.network.Envelope;
import dev.faultline.node.Node;
import dev.faultline.node.Shutdown;
import dev.faultline.node.Termination;
import dev.faultline.values.NodeId;

/**
 * Runs a node of an embedded protocol, such as a Raft server, as a node of the enclosing system.
 *
 * @param <M> the enclosing system's messages, whose {@link Envelope}s wrap the embedded ones
 * @param <N> the embedded protocol's messages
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
