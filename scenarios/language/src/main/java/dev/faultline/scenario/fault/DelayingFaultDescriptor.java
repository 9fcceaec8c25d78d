package dev.faultline.scenario.fault;

import dev.faultline.fault.Effect;
import dev.faultline.simulation.Deployment;
import dev.faultline.simulation.TimingAssumption;

/** Describes a fault that delays or loses messages, which breaks any bound on message delay. */
interface DelayingFaultDescriptor<E extends Effect> extends FaultDescriptor<E> {
  @Override
  default boolean isPossible(Deployment<?> system, boolean upgradable) {
    return system.budget().timing().delay().isEmpty();
  }

  @Override
  default boolean isAlwaysTolerated(E effect, TimingAssumption assumed) {
    return assumed.delay().isEmpty();
  }
}
