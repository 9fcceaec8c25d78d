package dev.faultline.scenario.fault;

import dev.faultline.fault.Effect;
import dev.faultline.random.SeededRandom;
import dev.faultline.scenario.form.Codec;

/** Describes the {@code drain} fault, which evicts the pods of hosts. */
record DrainFaultDescriptor() implements ContainerFaultDescriptor<Effect.Drain> {

  @Override
  public String about() {
    return "Cordons hosts and evicts their pods within the disruption budgets; the hosts are uncordoned when the fault ends.";
  }

  @Override
  public Codec<Effect.Drain> codec(FaultCodecs codecs) {
    return codecs.targetOnly(
        TargetCodec.hosts(codecs.all()), Effect.Drain::new, Effect.Drain::target);
  }

  @Override
  public Effect.Drain draw(FaultParameterSource parameters, SeededRandom random) {
    return new Effect.Drain(parameters.target(random));
  }

  @Override
  public long shrinkCost(Effect.Drain effect) {
    return 3;
  }
}
