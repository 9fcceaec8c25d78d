package dev.faultline.node;

import dev.faultline.values.NodeId;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.random.RandomGenerator;
import org.jspecify.annotations.Nullable;

/**
 * @deprecated Use {@link ThreadConfinementGuard}.
 */
@Deprecated
public interface OwnThread extends ThreadConfinementGuard {
  OwnThread UNWATCHED =
      new OwnThread() {
        @Override
        public <T> T during(Supplier<T> part) {
          return part.get();
        }

        @Override
        public void require(NodeId node) {}

        @Override
        public Optional<IllegalStateException> trespass() {
          return Optional.empty();
        }
      };

  interface Witness extends Listener {}

  default void tell(Witness witness) {}

  @Override
  default void setListener(Listener listener) {
    tell(
        new Witness() {
          @Override
          public @Nullable NodeId acting() {
            return listener.acting();
          }

          @Override
          public RandomGenerator chanceAside() {
            return listener.chanceAside();
          }

          @Override
          public void sees(String action, String remedy, Throwable place) {
            listener.sees(action, remedy, place);
          }
        });
  }

  Optional<IllegalStateException> trespass();

  @Override
  default Optional<IllegalStateException> violation() {
    return trespass();
  }
}
