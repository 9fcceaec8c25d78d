package dev.faultline.scenario.fault;

import dev.faultline.fault.Effect.Stop;
import dev.faultline.random.SeededRandom;
import dev.faultline.scenario.form.Codec;
import dev.faultline.scenario.form.Codecs;
import java.util.stream.Stream;

/** Describes the {@code stop} fault, a graceful shutdown. */
record StopFaultDescriptor() implements FaultDescriptor<Stop> {
  @Override
  public String about() {
    return "Asks processes to exit, and kills them after a grace period; they restart when the fault ends.";
  }

  @Override
  public Codec<Stop> codec(FaultCodecs codecs) {
    return codecs
        .all()
        .record(EffectKeys.Stop.class)
        .with("target", codecs.nodes())
        .with("grace", Codecs.LENGTH)
        .orElse("grace", Stop.USUAL_GRACE)
        .as(
            keys -> new Stop(keys.target(), keys.grace()),
            stop -> new EffectKeys.Stop(stop.target(), stop.grace()));
  }

  @Override
  public Stop draw(FaultParameterSource parameters, SeededRandom random) {
    return new Stop(parameters.anybody(random), parameters.time(0.01, 3, random.at("grace")));
  }

  @Override
  public long shrinkCost(Stop effect) {
    return effect.grace().equals(Stop.USUAL_GRACE) ? 3 : 4;
  }

  @Override
  public Stream<Stop> milder(Stop effect) {
    return Stream.of(new Stop(effect.target(), Stop.USUAL_GRACE));
  }

  @Override
  public boolean stops(Stop effect) {
    return true;
  }
}
