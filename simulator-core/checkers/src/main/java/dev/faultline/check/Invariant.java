package dev.faultline.check;

import dev.faultline.trace.Fact;
import dev.faultline.values.NodeId;
import java.util.List;
import java.util.Optional;
import org.apiguardian.api.API;

/**
 * A safety property that is checked on each fact of a run, or once the system is quiescent. One
 * instance checks one run.
 */
@API(status = API.Status.STABLE)
public interface Invariant {
  /** The name that verdicts and {@code expect} use: {@code raft/election-safety}. */
  String name();

  /** Returns the fact classes that are passed to {@link #on}. */
  List<Class<? extends Fact>> observes();

  /**
   * Returns the message and fact classes whose emission this invariant wants to see as {@link
   * dev.faultline.trace.Emitted} facts. It must also list {@code Emitted} in {@link #observes}, and
   * then also receives those that other invariants watch.
   */
  default List<Class<?>> watches() {
    return List.of();
  }

  /**
   * Returns whether this invariant detects the root cause of a bug whose consequences another
   * invariant detects. It would then end the run first, so it is disabled in scenarios that expect
   * another violation, unless their {@code checks} name it.
   */
  default boolean seesCause() {
    return false;
  }

  /**
   * Returns whether it is acceptable for this invariant to receive no facts in a run. It is then
   * omitted from the results instead of making the run undecided. This suits the invariants of an
   * embedded protocol, which the user did not ask for.
   */
  default boolean mayBeIdle() {
    return false;
  }

  /**
   * Returns why the invariant matters, in one plain sentence for a reader new to the protocol. It
   * claims only what a violation shows: what could happen, perhaps in another run.
   */
  default String reason() {
    return "";
  }

  /**
   * Returns what a fact says about the thing that this invariant protects, such as a log entry, for
   * the explanation of a violation. Facts that are not in {@link #observes} may have a claim too,
   * such as who stored an entry before another was committed in its place. The result depends only
   * on the arguments.
   *
   * @param node who reported the fact
   */
  default Optional<FactAssertion> claim(Fact fact, NodeId node) {
    return Optional.empty();
  }

  /** Checks a fact; called after the handler that reported it has returned. */
  void on(Fact fact, NodeId node, Verdicts verdicts);

  /**
   * Returns whether {@link #atRest} must be called once the system is quiescent. If so, a run that
   * ends earlier or has no recovery phase leaves the invariant undecided.
   */
  default boolean judgesRest() {
    return false;
  }

  /**
   * Checks the quiescent state, in which all faults have ended, every server is up and there is no
   * load: "no lock is held", "money is conserved". There is no current fact; evidence must have
   * been kept from {@link #on}.
   */
  default void atRest(Verdicts verdicts) {}
}
