package dev.faultline.scenario.fault;

import dev.faultline.fault.Effect;
import dev.faultline.random.SeededRandom;
import dev.faultline.simulation.Deployment;

/** Describes a kind of fault that campaigns never draw, and keep where a scenario states it. */
interface StatedFaultDescriptor<E extends Effect> extends FaultDescriptor<E> {
  @Override
  default boolean isPossible(Deployment<?> system, boolean upgradable) {
    return false;
  }

  @Override
  default String whyNever(String protocol) {
    return "campaigns do not draw this kind; state it under 'faults'";
  }

  @Override
  default E draw(FaultParameterSource parameters, SeededRandom random) {
    throw new UnsupportedOperationException("campaigns do not draw this kind of fault");
  }

  @Override
  default long shrinkCost(E effect) {
    return 0;
  }
}
