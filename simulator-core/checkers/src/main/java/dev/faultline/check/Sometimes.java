package dev.faultline.check;

import dev.faultline.trace.Fact;
import dev.faultline.values.NodeId;
import java.util.List;
import org.apiguardian.api.API;

/**
 * A coverage goal: something that should happen in at least one run of a campaign, to show that it
 * reaches the situations in which bugs hide. It never fails a run. One instance observes one run.
 */
@API(status = API.Status.STABLE)
public interface Sometimes {
  /** Returns the name shown in campaign reports, such as {@code raft/entries-removed}. */
  String name();

  /** Returns whether a campaign that never reaches this goal is inconclusive. */
  boolean required();

  /** Returns the fact classes that are passed to {@link #happens}. */
  List<Class<? extends Fact>> observes();

  /**
   * Returns whether this fact reaches the goal; called on each fact until it returns true.
   *
   * @param node who reported the fact
   */
  boolean happens(Fact fact, NodeId node);
}
