package dev.faultline.stateview;

import dev.faultline.trace.Fact;
import dev.faultline.values.NodeId;
import java.util.List;
import org.apiguardian.api.API;

/**
 * Draws the state of a system from the facts and messages of a run, for the report page and for
 * {@code explain}. It reads a recording after the run, so it cannot affect the run, and campaigns
 * do not call it for seeds that pass. If it throws, the page says so and has no shapes.
 */
@API(status = API.Status.STABLE)
@FunctionalInterface
public interface StateView {
  /** A deployment that draws its state. */
  interface Provider {
    /** Declares the shapes, and returns the view that fills them for one run. */
    StateView stateView(Shapes shapes);
  }

  /** Receives the observed facts, including silent ones and {@link dev.faultline.trace.Crashed}. */
  void on(Fact fact, NodeId node);

  /** Receives each message when it is sent, whether or not it arrives. */
  default void onSend(Object message, NodeId from, NodeId to) {}

  /**
   * Returns the types of the facts that {@link #on} receives; by default, all. A long run without a
   * history keeps only its rare facts, and has shapes only if all the observed ones are rare.
   */
  default List<Class<? extends Fact>> observes() {
    return List.of(Fact.class);
  }
}
