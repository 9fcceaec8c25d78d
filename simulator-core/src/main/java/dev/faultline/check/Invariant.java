package dev.faultline.check;

import dev.faultline.trace.Fact;
import dev.faultline.values.NodeId;
import dev.faultline.values.Semantics;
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
   * Returns the message and fact classes for which it needs an {@link dev.faultline.trace.Emitted},
   * which it must also {@linkplain #observes observe}. It also receives those that other invariants
   * watch.
   */
  default List<Class<?>> watches() {
    return List.of();
  }

  /**
   * Returns the first semantics version to which it applies, unless {@code checks} names it. A
   * violation ends a run, so a new invariant would otherwise change stored runs.
   */
  default Semantics since() {
    return Semantics.V1;
  }

  /**
   * Returns whether it detects a root cause whose consequences another invariant detects. It is
   * then disabled in scenarios that expect another violation, which it would pre-empt, unless their
   * {@code checks} name it.
   */
  default boolean seesCause() {
    return false;
  }

  /**
   * Returns whether it may see no facts in a run. It is then omitted from the results instead of
   * making the run undecided. This suits the invariants of an embedded protocol, which the user did
   * not ask for.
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
   * Returns what a fact asserts about this invariant's subject, if anything. Unobserved fact
   * classes may have a claim too if they help to explain a violation, such as who stored an entry
   * before another was committed in its place. The result depends only on the arguments.
   *
   * @param node who reported it
   */
  default Optional<Claim> claim(Fact fact, NodeId node) {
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
