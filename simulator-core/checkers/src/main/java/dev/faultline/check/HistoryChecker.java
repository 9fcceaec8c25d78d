package dev.faultline.check;

import dev.faultline.history.Operation;
import java.util.List;
import org.apiguardian.api.API;

/**
 * Checks histories of one data type against consistency models. It needs no simulation, holds no
 * state, and gives the same report for the same history.
 *
 * <p>One operation precedes another in real time if it completed strictly before the other was
 * invoked, or if it is an earlier operation of the same process. An operation of unknown outcome
 * precedes nothing: it may take effect at any later time, or never.
 */
@API(status = API.Status.STABLE)
public interface HistoryChecker {
  /** Returns the models that it can check, the strongest first. */
  List<ConsistencyModel> models();

  /**
   * Checks a history.
   *
   * @param history the operations, in any order
   * @param model one of {@link #models}
   * @throws InvalidHistoryException if the history breaks a precondition, such as unique writes
   */
  HistoryReport check(List<Operation> history, ConsistencyModel model);
}
