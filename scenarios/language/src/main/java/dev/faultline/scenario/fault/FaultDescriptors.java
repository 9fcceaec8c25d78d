package dev.faultline.scenario.fault;

import dev.faultline.fault.Effect;
import dev.faultline.fault.FaultKind;
import dev.faultline.scenario.form.Codecs;
import dev.faultline.scenario.form.LazyCodec;
import dev.faultline.scenario.form.OneOfCodec;
import java.util.List;

/** The descriptor of each kind of fault. */
public final class FaultDescriptors {
  private FaultDescriptors() {}

  public static FaultDescriptor<Effect> of(Effect effect) {
    return of(effect.kind());
  }

  @SuppressWarnings("unchecked") // A descriptor is only called with effects of its own kind.
  public static FaultDescriptor<Effect> of(FaultKind kind) {
    FaultDescriptor<?> descriptor =
        switch (kind) {
          case PARTITION -> new PartitionFaultDescriptor();
          case CLOG -> new ClogFaultDescriptor();
          case NETWORK -> new NetworkFaultDescriptor();
          case CRASH -> new CrashFaultDescriptor(false);
          case WIPE -> new CrashFaultDescriptor(true);
          case KILL -> new KillFaultDescriptor();
          case STOP -> new StopFaultDescriptor();
          case ROLLING_RESTART -> new RollingRestartFaultDescriptor();
          case PAUSE -> new PauseFaultDescriptor();
          case SLOW -> new SlowNodeFaultDescriptor();
          case DISK -> new DiskFaultDescriptor();
          case CLOCK -> new ClockFaultDescriptor();
          case UPGRADE -> new UpgradeFaultDescriptor();
          case ADD -> AdminCommandDescriptor.ADD;
          case REMOVE -> AdminCommandDescriptor.REMOVE;
          case REPLACE -> AdminCommandDescriptor.REPLACE;
          case MEMBERS -> AdminCommandDescriptor.MEMBERS;
          case TRANSFER -> AdminCommandDescriptor.TRANSFER;
          case DROP -> MessageFaultDescriptor.DROP;
          case DELAY -> MessageFaultDescriptor.DELAY;
          case DUPLICATE -> MessageFaultDescriptor.DUPLICATE;
          case CORRUPT -> MessageFaultDescriptor.CORRUPT;
          case ROLLOUT -> new RolloutFaultDescriptor();
          case DRAIN -> new DrainFaultDescriptor();
          case ERRORS -> new ErrorFaultDescriptor();
          case TRAITOR -> new ByzantineFaultDescriptor();
          case RESET -> new ConnectionResetDescriptor();
          case STALL -> new StallFaultDescriptor();
          case ADD_PARTITIONS -> new AddPartitionsDescriptor();
          case PARTITION_NEMESIS -> new PartitionNemesisDescriptor();
          case ABANDON ->
              throw new IllegalArgumentException("only a schedule has the step " + kind);
        };
    return (FaultDescriptor<Effect>) descriptor;
  }

  /**
   * Returns the codec of the effects of all kinds.
   *
   * @param messages the names of the protocol's messages; empty to accept any
   * @param lieNames the names of the protocol's lies; empty to accept any
   */
  public static OneOfCodec<Effect> codec(
      List<String> messages, List<String> lieNames, Codecs codecs) {
    FaultCodecs common = FaultCodecs.of(messages, lieNames, codecs);
    OneOfCodec<Effect> effects = OneOfCodec.of("an effect");
    for (FaultKind kind : FaultKind.ofEffects()) {
      effects =
          effects.or(
              kind.word(),
              of(kind).about(),
              effect -> effect.kind() == kind,
              new LazyCodec<>(() -> of(kind).codec(common)));
    }
    return effects;
  }
}
