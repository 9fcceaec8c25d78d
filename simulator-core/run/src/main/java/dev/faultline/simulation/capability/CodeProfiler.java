package dev.faultline.simulation.capability;

import dev.faultline.check.FactObserver;
import dev.faultline.trace.CodeProfile;
import dev.faultline.trace.Fact;
import dev.faultline.values.NodeId;

/** An observer that makes a run of programs fill a profile, which changes nothing in the run. */
public record CodeProfiler(CodeProfile profile) implements FactObserver {

  @Override
  public void on(Fact fact, NodeId node, long time, long event) {}
}
