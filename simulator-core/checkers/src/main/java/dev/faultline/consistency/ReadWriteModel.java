package dev.faultline.consistency;

import dev.faultline.check.Model;
import java.util.List;
import java.util.Optional;
import org.apiguardian.api.API;
import org.jspecify.annotations.Nullable;

/**
 * A model whose operations consist of reads and writes. Causal consistency, the session guarantees,
 * convergence and staleness are defined in these terms.
 */
@API(status = API.Status.STABLE)
public interface ReadWriteModel<S, O, R> extends Model<S, O, R> {
  /**
   * Returns what an operation read and wrote, in order. The accesses must be possible in exactly
   * the states in which {@link #step} is.
   *
   * @param result empty if the operation failed or its outcome is unknown; then the accesses are
   *     those that it must have made if it took effect
   */
  List<Access> accesses(O operation, Optional<R> result);

  /**
   * Returns a key's value before any write: a collection for a set, a number for a counter. Null
   * stands for an absent register, an empty set and 0.
   */
  default @Nullable Object initialValue(Object key) {
    return null;
  }
}
