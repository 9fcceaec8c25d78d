package dev.faultline.callgraph;

import dev.faultline.trace.Fact;

/** The fact that an alert has started or stopped firing. */
public interface AlertChange extends Fact {

  String alert();

  boolean isFiring();

  /** Returns whether the alert pages someone, as opposed to filing a ticket. */
  boolean pages();

  /** Returns how long after the end of an incident the alert can still start to fire for it. */
  long lagNanos();
}
