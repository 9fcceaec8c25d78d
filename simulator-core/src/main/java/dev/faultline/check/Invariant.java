package dev.faultline.check;

import dev.faultline.trace.Fact;
import dev.faultline.values.NodeId;
import dev.faultline.values.Semantics;
import java.util.List;
import java.util.Optional;
import org.apiguardian.api.API;

/**
 * A rule that holds at every step of a run, judged fact by fact, or when the system has come to
 * rest. One object judges one run.
 */
@API(status = API.Status.STABLE)
public interface Invariant {
  /** The name that verdicts and {@code expect} use: {@code raft/election-safety}. */
  String name();

  /** The classes of fact it wants to see. */
  List<Class<? extends Fact>> observes();

  /**
   * The classes of message and fact for which it wants an {@link dev.faultline.trace.Emitted},
   * which it has to {@linkplain #observes observe}. It also gets those that other rules watch.
   */
  default List<Class<?>> watches() {
    return List.of();
  }

  /**
   * The first semantics whose runs it judges unless their {@code checks} name it. A violation ends
   * a run, so a new rule would change runs that were stored without it.
   */
  default Semantics since() {
    return Semantics.V1;
  }

  /**
   * Does it see a mistake itself, where another rule sees what may come of it? A scenario that
   * expects another rule to be broken is not judged by this one, which would end the run before,
   * unless its {@code checks} name it.
   */
  default boolean seesCause() {
    return false;
  }

  /**
   * May a whole run give it nothing to judge, and still be judged? It is then left out of the
   * results, where another rule that never saw a fact leaves the run undecided. Rules of a protocol
   * inside another are such: whoever runs the outer one did not ask for them.
   */
  default boolean mayBeIdle() {
    return false;
  }

  /**
   * Why the rule matters, in one plain sentence for somebody who does not know the protocol. It
   * claims no more than a broken rule shows: what could come of it, in another run perhaps.
   */
  default String reason() {
    return "";
  }

  /**
   * What a fact says about the subject of this rule; empty when it says nothing of that kind. Facts
   * of other classes than those observed have a claim too when they belong to the story: who stored
   * an entry before somebody committed another in its place. Depends on its arguments alone.
   *
   * @param node who reported it
   */
  default Optional<Claim> claim(Fact fact, NodeId node) {
    return Optional.empty();
  }

  /** Judges a fact that a node reported; called after the handler that reported it returned. */
  void on(Fact fact, NodeId node, Verdicts verdicts);

  /**
   * Does it want to be asked once more when the system has come to rest? Then it holds only where
   * it was asked: a run that ends before, or has no recovery, leaves it undecided.
   */
  default boolean judgesRest() {
    return false;
  }

  /**
   * Judges what is left when nothing is under way any more: every fault has ended, every server is
   * up, and clients want nothing. "No lock is held", "money is conserved". There is no current
   * fact; the evidence is what was kept from {@link #on}.
   */
  default void atRest(Verdicts verdicts) {}
}
