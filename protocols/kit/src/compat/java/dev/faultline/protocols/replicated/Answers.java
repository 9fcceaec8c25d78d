package dev.faultline.protocols.replicated;

import dev.faultline.node.Context;
import dev.faultline.values.NodeId;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.Supplier;

/**
 * @deprecated Use {@link ClientResponder}.
 */
@Deprecated
public final class Answers<M> extends ClientResponder<M> {
  public interface Acknowledgement extends ClientResponder.Acknowledgement {}

  public Answers(
      Context<M> context,
      Sessions machine,
      Openings openings,
      Function<Reply, M> wire,
      Supplier<Optional<NodeId>> hint,
      Acknowledgement acknowledgement) {
    super(context, machine, openings, wire, hint, acknowledgement);
  }
}
