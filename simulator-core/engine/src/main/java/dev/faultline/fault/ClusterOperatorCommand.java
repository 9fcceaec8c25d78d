package dev.faultline.fault;

import dev.faultline.engine.Engine;
import dev.faultline.node.Machine;
import dev.faultline.order.ClusterOperator;
import dev.faultline.trace.TypeName;
import java.util.Objects;
import java.util.function.Function;

/**
 * A command to the {@link ClusterOperator} node. Its start and its end are handlers of that node.
 */
final class ClusterOperatorCommand implements Effects.Undo {

  private final Engine engine;
  private final Machine<?> operator;
  private final String kind;
  private Runnable revert = () -> {};

  /** Issues a command; {@code begin} returns the action that reverts it. */
  ClusterOperatorCommand(
      Engine engine, Machine<?> operator, String kind, Function<ClusterOperator, Runnable> begin) {
    this.engine = engine;
    this.operator = operator;
    this.kind = kind;
    handle(
        kind,
        operator.currentEvent(),
        () -> revert = begin.apply((ClusterOperator) Objects.requireNonNull(operator.program())));
  }

  @Override
  public void run(long cause) {
    handle("end of " + kind, cause, () -> revert.run());
  }

  private void handle(String name, long cause, Runnable action) {
    engine.schedule(engine.now(), event -> operator.call(event, TypeName.of(name), null, action))
            .cause =
        cause;
  }
}
