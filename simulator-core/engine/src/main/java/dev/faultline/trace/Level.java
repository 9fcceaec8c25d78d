package dev.faultline.trace;

import java.util.Optional;
import org.apiguardian.api.API;

/**
 * A gauge: the fact that a quantity on the reporting node has changed, such as locks held, in-doubt
 * transactions or queue length. A run sums the values of all nodes, charts plot the sum, and
 * scenarios can set limits on it. When a node stops, its value is zero until it reports again,
 * unless the gauge {@linkplain #outlivesCrashes outlives crashes}.
 */
@API(status = API.Status.STABLE)
public interface Level extends Fact {
  /** Returns the name of the gauge, as scenarios refer to it: {@code inDoubt}. */
  String level();

  /** Returns the current value, which is at least 0. */
  long value();

  /**
   * Returns whether the value stays valid while the node is down, for example because it counts
   * state on disk. If so, it is kept until the node's next incarnation reports a new one.
   */
  default boolean outlivesCrashes() {
    return false;
  }

  /**
   * Returns whether all nodes report their own view of the same quantity. If so, the run takes the
   * maximum of their values instead of the sum.
   */
  default boolean isOpinion() {
    return false;
  }

  /**
   * Returns the heading of this gauge's column in tables that compare systems, such as {@code half
   * done}; empty for no column. The column shows how long a mutating operation is counted in this
   * gauge, on average.
   */
  default Optional<String> comparedAs() {
    return Optional.empty();
  }
}
