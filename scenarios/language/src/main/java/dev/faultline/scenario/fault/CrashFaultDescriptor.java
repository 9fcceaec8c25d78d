package dev.faultline.scenario.fault;

import dev.faultline.fault.Effect.Crash;
import dev.faultline.random.SeededRandom;
import dev.faultline.scenario.form.Codec;
import dev.faultline.simulation.Deployment;

/** Describes the {@code crash} fault, and {@code wipe}, a crash that also loses the disks. */
record CrashFaultDescriptor(boolean wipe) implements FaultDescriptor<Crash> {
  @Override
  public String about() {
    return wipe
        ? "Crashes servers and erases their disks; they restart when the fault ends."
        : "Cuts the power of servers or clients; they restart when the fault ends.";
  }

  @Override
  public Codec<Crash> codec(FaultCodecs codecs) {
    return codecs.targetOnly(
        wipe ? codecs.servers() : codecs.nodes(), target -> new Crash(target, wipe), Crash::target);
  }

  @Override
  public Crash draw(FaultParameterSource parameters, SeededRandom random) {
    return new Crash(wipe ? parameters.target(random) : parameters.anybody(random), wipe);
  }

  @Override
  public long shrinkCost(Crash effect) {
    return wipe ? 20 : 0;
  }

  @Override
  public boolean isPossible(Deployment<?> system, boolean upgradable) {
    return !wipe || system.budget().wiped() > 0;
  }

  @Override
  public boolean isFrequent() {
    return !wipe;
  }

  /** Most generated crashes are too short to detect: an unnoticed restart exposes lost state. */
  @Override
  public double brief() {
    return 0.7;
  }

  @Override
  public boolean stops(Crash effect) {
    return true;
  }
}
