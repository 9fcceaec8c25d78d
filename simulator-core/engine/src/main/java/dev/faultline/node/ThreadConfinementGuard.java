package dev.faultline.node;

import dev.faultline.values.NodeId;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.random.RandomGenerator;
import org.jspecify.annotations.Nullable;

/**
 * Confines nodes to the simulation thread. A node that acts from another thread gets an exception
 * there, which does not affect the run, and the guard records the violation.
 */
public interface ThreadConfinementGuard {
  /** A guard that checks nothing. */
  ThreadConfinementGuard NONE =
      new ThreadConfinementGuard() {
        @Override
        public <T> T during(Supplier<T> part) {
          return part.get();
        }

        @Override
        public void require(NodeId node) {}

        @Override
        public Optional<IllegalStateException> violation() {
          return Optional.empty();
        }
      };

  /** A listener for calls that bypass the {@link Context}, such as reading the real clock. */
  interface Listener {
    /** Returns the node whose handler is running; null between handlers. */
    @Nullable NodeId acting();

    /** Returns a seeded generator whose use does not change the node's own random numbers. */
    RandomGenerator chanceAside();

    /**
     * Reports that the running handler did something nondeterministic.
     *
     * @param action what it did and where, as a phrase that follows the node's name
     * @param remedy a sentence that says what to use instead
     * @param place holds the stack trace of the call
     */
    void sees(String action, String remedy, Throwable place);
  }

  /** Registers a listener for nondeterministic calls in handlers. */
  default void setListener(Listener listener) {}

  /** Runs a part of the simulation on the current thread, which becomes the simulation thread. */
  <T> T during(Supplier<T> part);

  /** Throws {@link IllegalStateException} if a node acts outside the simulation thread. */
  void require(NodeId node);

  /** Returns the exception thrown for the first node that acted from another thread, if any. */
  Optional<IllegalStateException> violation();
}
