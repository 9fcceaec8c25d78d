package dev.faultline.program;

import java.util.List;
import org.apiguardian.api.API;

/**
 * Checks a system after its recovery. It runs on a node of its own, and may use threads, sockets
 * and files.
 *
 * <p>An implementation has a public constructor that takes the host names of the servers as a
 * {@code List<String>}. After an {@link AssertionError} or an exception, the check is repeated
 * until {@code finalCheck.within} has passed. Each attempt has a new instance, which is closed
 * afterwards if it is {@link AutoCloseable}.
 *
 * @param <O> the service's operations
 * @param <R> the service's results
 */
@API(status = API.Status.STABLE)
public interface FinalCheck<O, R> {

  /**
   * Returns if the system is in a correct state.
   *
   * @param history all operations of the run in order of invocation, including the probes of the
   *     recovery phase
   * @throws AssertionError if it is not; from the last attempt, that is a violation, also as the
   *     cause of an exception
   * @throws Exception if the state cannot be read; from the last attempt, that leaves the run
   *     undecided
   */
  void check(List<HistoryEntry<O, R>> history) throws Exception;
}
