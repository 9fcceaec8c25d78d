package dev.faultline.scenario.fault;

import dev.faultline.fault.Effect;
import dev.faultline.fault.Effect.RollingRestart;
import dev.faultline.fault.GatedRollingRestart;
import dev.faultline.fault.Target;
import dev.faultline.random.SeededRandom;
import dev.faultline.scenario.form.Codec;
import dev.faultline.scenario.form.Codecs;
import dev.faultline.scenario.form.EnumCodec;
import dev.faultline.values.About;
import java.time.Duration;
import java.util.List;
import java.util.Optional;

/** Describes the {@code rollingRestart} fault. */
record RollingRestartFaultDescriptor() implements FaultDescriptor<Effect> {
  private static final String ISR = "isr";
  private static final List<String> STOP_MODES = List.of("stop", "kill", "crash");

  record RestartKeys(
      @About("The servers to restart, in order.") Target target,
      @About("The time from a server's stop signal until it restarts.") Duration down,
      @About("The interval between batches; no shorter than down. Required without waitFor.")
          Optional<Duration> every,
      @About("The number of servers restarted in each batch.") int batch,
      @About("How each server is shut down: stop, kill or crash.") String by,
      @About(
              "The grace period, after which a server that has not exited is killed; only with by: stop.")
          Optional<Duration> grace,
      @About("isr: each batch also waits until no partition is under-replicated.")
          Optional<String> waitFor) {
    RestartKeys {
      if (every.isEmpty() && waitFor.isEmpty()) {
        throw new IllegalArgumentException(
            "every: missing; expected the interval between batches, such as 5s");
      }
      if (grace.isPresent() && !by.equals("stop")) {
        throw new IllegalArgumentException(
            "grace: can be used only with 'by: stop', got 'by: " + by + "'");
      }
    }

    static RestartKeys of(Effect effect) {
      return effect instanceof GatedRollingRestart gated
          ? of(gated.restart(), Optional.of(ISR))
          : of((RollingRestart) effect, Optional.empty());
    }

    private static RestartKeys of(RollingRestart effect, Optional<String> waitFor) {
      Effect each = effect.each();
      Optional<Duration> grace =
          each instanceof Effect.Stop stop ? Optional.of(stop.grace()) : Optional.empty();
      return new RestartKeys(
          each.aim().orElseThrow(),
          effect.down(),
          Optional.of(effect.every()),
          effect.batch(),
          each.kind().word(),
          grace.filter(given -> !given.equals(Effect.Stop.USUAL_GRACE)),
          waitFor);
    }

    Effect effect() {
      Effect each =
          switch (by) {
            case "kill" -> new Effect.Kill(target);
            case "crash" -> new Effect.Crash(target, false);
            default -> new Effect.Stop(target, grace.orElse(Effect.Stop.USUAL_GRACE));
          };
      RollingRestart restart = new RollingRestart(each, down, every.orElse(down), batch);
      return waitFor.isPresent() ? new GatedRollingRestart(restart) : restart;
    }
  }

  @Override
  public String about() {
    return "Restarts servers one after the other.";
  }

  @Override
  public Codec<Effect> codec(FaultCodecs codecs) {
    return codecs
        .targeted(RestartKeys.class)
        .with("down", Codecs.LENGTH)
        .with("every", Codecs.LENGTH)
        .with("batch", Codecs.count(1, Integer.MAX_VALUE))
        .orElse("batch", 1)
        .with("by", EnumCodec.of(STOP_MODES))
        .orElse("by", "stop")
        .with("grace", Codecs.LENGTH)
        .with("waitFor", EnumCodec.of(List.of(ISR)))
        .as(RestartKeys::effect, RestartKeys::of);
  }

  @Override
  public Effect draw(FaultParameterSource parameters, SeededRandom random) {
    Duration down = parameters.time(0.01, 1, random.at("down"));
    Duration every = down.multipliedBy(random.at("every").between(1, 3));
    return new RestartKeys(
            new Target.All(),
            down,
            Optional.of(every),
            1,
            random.at("by").pick(STOP_MODES),
            Optional.empty(),
            Optional.empty())
        .effect();
  }

  @Override
  public long shrinkCost(Effect effect) {
    return 20;
  }

  /** A generated rolling restart is never brief, because it would end after its first batch. */
  @Override
  public double brief() {
    return 0;
  }

  @Override
  public boolean stops(Effect effect) {
    return true;
  }
}
