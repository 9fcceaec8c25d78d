package dev.faultline.check;

import dev.faultline.trace.Fact;
import dev.faultline.values.NodeId;
import java.util.List;

/** Counts the writes that a system acknowledged and then lost. One instance serves one run. */
public interface LostWrites {
  /** Returns the fact classes that are passed to {@link #on}. */
  List<Class<? extends Fact>> observes();

  /** Returns how many acknowledged writes this fact shows to be lost; usually 0. */
  long on(Fact fact, NodeId node);

  /**
   * How many acknowledged writes are still on their way to the servers that own them. The wait for
   * quiescence is repeated as long as this number falls.
   */
  default long unsettled() {
    return 0;
  }
}
