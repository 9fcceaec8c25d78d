package dev.faultline.scenario.fault;

import dev.faultline.fault.Effect;
import dev.faultline.fault.Effect.ClockDrift;
import dev.faultline.fault.Effect.ClockJump;
import dev.faultline.fault.Effect.Clog;
import dev.faultline.fault.Effect.CorruptDisk;
import dev.faultline.fault.Effect.FailSyncs;
import dev.faultline.fault.Effect.FullDisk;
import dev.faultline.fault.Effect.Noise;
import dev.faultline.fault.Effect.SlowDisk;
import dev.faultline.fault.LinkEnd;
import dev.faultline.fault.MessageClog;
import dev.faultline.fault.SlowSyncs;
import dev.faultline.fault.Target;
import dev.faultline.network.BurstLoss;
import dev.faultline.random.Distribution;
import dev.faultline.values.About;
import dev.faultline.values.Drift;
import dev.faultline.values.Share;
import java.time.Duration;
import java.util.Optional;
import java.util.stream.Stream;

/** The YAML keys of each fault effect. */
final class EffectKeys {
  private EffectKeys() {}

  /** The keys of {@code crash}, {@code wipe}, {@code kill} and {@code pause}. */
  record TargetOnly(@About("The affected nodes.") Target target) {}

  record Stop(
      @About("The affected nodes.") Target target,
      @About("The grace period, after which a node that has not exited is killed.")
          Duration grace) {}

  record Slow(
      @About("The affected nodes.") Target target,
      @About("The slowdown factor for processing and disk syncs, such as 10x.") double factor,
      @About("The extra time added to each handler.") Duration by) {
    Slow {
      if (factor == 1 && by.isZero()) {
        throw new IllegalArgumentException(
            "expected the key 'factor' (above 1x) or the key 'by' (an added delay), got neither");
      }
    }

    static Slow of(Effect.Slow effect) {
      return new Slow(effect.target(), effect.factor(), effect.by());
    }

    Effect.Slow effect() {
      return new Effect.Slow(target, factor, by);
    }
  }

  /** The keys of {@code disk}: a target and exactly one failure mode. */
  record Disk(
      @About("The servers whose disks are affected.") Target target,
      @About("The slowdown factor for syncs, such as 20x, or the time that each takes, such as 7s.")
          Optional<SyncSlowdown> sync,
      @About("Makes every sync fail.") Optional<Boolean> fail,
      @About("Makes the disk reject writes because it is full.") Optional<Boolean> full,
      @About("Share of durable records that are corrupted.") Optional<Share> corrupt) {
    Disk {
      exactlyOne("sync, fail, full or corrupt", sync, fail, full, corrupt);
    }

    static Disk of(Effect effect) {
      return switch (effect) {
        case SlowDisk(Target target, double factor) ->
            disk(target, Optional.of(new SyncSlowdown.Factor(factor)), false, false);
        case SlowSyncs(Target target, Duration time) ->
            disk(target, Optional.of(new SyncSlowdown.Time(time)), false, false);
        case FailSyncs fail -> disk(fail.target(), Optional.empty(), true, false);
        case FullDisk full -> disk(full.target(), Optional.empty(), false, true);
        case CorruptDisk(Target target, Share share) ->
            new Disk(
                target, Optional.empty(), Optional.empty(), Optional.empty(), Optional.of(share));
        default -> throw new IllegalArgumentException("expected a disk fault, got " + effect);
      };
    }

    private static Disk disk(
        Target target, Optional<SyncSlowdown> sync, boolean fail, boolean full) {
      return new Disk(target, sync, only(fail), only(full), Optional.empty());
    }

    Effect effect() {
      return sync.map(slowdown -> slowdown.on(target))
          .or(() -> corrupt.map(share -> new CorruptDisk(target, share)))
          .orElseGet(() -> full.isPresent() ? new FullDisk(target) : new FailSyncs(target));
    }
  }

  /** The keys of {@code clock}: a target and exactly one failure mode. */
  record Clock(
      @About("The nodes whose clocks are affected.") Target target,
      @About("The new drift, such as 500ppm or -10%.") Optional<Drift> drift,
      @About("How far the wall clock jumps, such as 2s or -2s.") Optional<Duration> jump) {
    Clock {
      exactlyOne("drift or jump", drift, jump);
    }

    static Clock of(Effect effect) {
      return switch (effect) {
        case ClockDrift(Target target, Drift drift) ->
            new Clock(target, Optional.of(drift), Optional.empty());
        case ClockJump(Target target, Duration by) ->
            new Clock(target, Optional.empty(), Optional.of(by));
        default -> throw new IllegalArgumentException("expected a clock fault, got " + effect);
      };
    }

    Effect effect() {
      return drift
          .<Effect>map(changed -> new ClockDrift(target, changed))
          .orElseGet(() -> new ClockJump(target, jump.orElseThrow()));
    }
  }

  record ClogKeys(
      @About(
              "The senders whose messages are held back: nodes, or a target such as leader; all if omitted.")
          LinkEnd from,
      @About(
              "The receivers whose messages are held back: nodes, or a target such as leader; all if omitted.")
          LinkEnd to,
      @About("The only type of message that is held back; all if omitted.")
          Optional<String> message) {
    static ClogKeys of(Effect effect) {
      return effect instanceof MessageClog clog
          ? new ClogKeys(clog.from(), clog.to(), Optional.of(clog.message()))
          : new ClogKeys(((Clog) effect).from(), ((Clog) effect).to(), Optional.empty());
    }

    Effect effect() {
      return message
          .<Effect>map(type -> new MessageClog(from, to, type))
          .orElseGet(() -> new Clog(from, to));
    }
  }

  /** The keys of {@code network}: the links, and at least one setting that overrides theirs. */
  record Links(
      @About("The senders: nodes, or a target such as leader; all if omitted.") LinkEnd from,
      @About("The receivers: nodes, or a target such as leader; all if omitted.") LinkEnd to,
      @About("The one-way message latency.") Optional<Distribution> latency,
      @About("Share of messages lost.") Optional<Share> loss,
      @About("Share of messages delivered twice.") Optional<Share> duplicate,
      @About("Share of messages corrupted in transit.") Optional<Share> corrupt,
      @About("Burst loss, in addition to loss.") Optional<BurstLoss> burst) {
    Links {
      if (Stream.of(latency, loss, duplicate, corrupt, burst).allMatch(Optional::isEmpty)) {
        throw new IllegalArgumentException(
            "expected at least one of the keys 'latency', 'loss', 'duplicate', 'corrupt' or 'burst', got none");
      }
    }

    static Links of(Noise effect) {
      return new Links(
          effect.from(),
          effect.to(),
          effect.latency(),
          effect.loss(),
          effect.duplicate(),
          effect.corrupt(),
          effect.burst());
    }

    Noise effect() {
      return new Noise(from, to, latency, loss, duplicate, corrupt, burst);
    }
  }

  private static void exactlyOne(String names, Optional<?>... given) {
    long count = Stream.of(given).filter(Optional::isPresent).count();
    if (count != 1) {
      throw new IllegalArgumentException(
          "expected exactly one of " + names + ", got " + (count == 0 ? "none" : count));
    }
  }

  private static Optional<Boolean> only(boolean given) {
    return given ? Optional.of(true) : Optional.empty();
  }
}
