package dev.faultline.protocols.logs;

import dev.faultline.network.Envelope;
import dev.faultline.node.Node;
import dev.faultline.node.Shutdown;
import dev.faultline.node.Termination;
import dev.faultline.values.NodeId;

/**
 * A node of a system that runs nothing but the program of a system inside it.
 *
 * @param <M> the messages of the outer system; an {@link Envelope} carries the others
 * @param <N> those of the inner one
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
