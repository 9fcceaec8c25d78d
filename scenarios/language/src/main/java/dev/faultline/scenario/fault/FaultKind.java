package dev.faultline.scenario.fault;

import dev.faultline.fault.CustomFaultEffect;
import dev.faultline.fault.Effect;
import dev.faultline.fault.PartitionNemesis;
import dev.faultline.scenario.form.Codecs;
import dev.faultline.scenario.form.LazyCodec;
import dev.faultline.scenario.form.OneOfCodec;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The kinds of fault; each is named like the key of its effect in a scenario. */
public enum FaultKind {
  PARTITION(new PartitionFaultDescriptor()),
  CLOG(new ClogFaultDescriptor()),
  NETWORK(new NetworkFaultDescriptor()),
  CRASH(new CrashFaultDescriptor(false)),
  WIPE(new CrashFaultDescriptor(true)),
  KILL(new KillFaultDescriptor()),
  STOP(new StopFaultDescriptor()),
  ROLLING_RESTART(new RollingRestartFaultDescriptor()),
  PAUSE(new PauseFaultDescriptor()),
  SLOW(new SlowNodeFaultDescriptor()),
  DISK(new DiskFaultDescriptor()),
  CLOCK(new ClockFaultDescriptor()),
  UPGRADE(new UpgradeFaultDescriptor()),
  ADD(AdminCommandDescriptor.ADD),
  REMOVE(AdminCommandDescriptor.REMOVE),
  REPLACE(AdminCommandDescriptor.REPLACE),
  MEMBERS(AdminCommandDescriptor.MEMBERS),
  TRANSFER(AdminCommandDescriptor.TRANSFER),
  DROP(MessageFaultDescriptor.DROP),
  DELAY(MessageFaultDescriptor.DELAY),
  DUPLICATE(MessageFaultDescriptor.DUPLICATE),
  CORRUPT(MessageFaultDescriptor.CORRUPT),
  ROLLOUT(new RolloutFaultDescriptor()),
  DRAIN(new DrainFaultDescriptor()),
  ERRORS(new ErrorFaultDescriptor()),
  TRAITOR(new ByzantineFaultDescriptor()),
  RESET(new ConnectionResetDescriptor()),
  STALL(new StallFaultDescriptor());

  private static final Map<String, FaultKind> BY_WORD =
      Stream.of(values()).collect(Collectors.toUnmodifiableMap(FaultKind::word, kind -> kind));

  private final String word;

  @SuppressWarnings("ImmutableEnumChecker") // Descriptors are stateless records.
  private final FaultDescriptor<Effect> descriptor;

  @SuppressWarnings("unchecked") // A descriptor is only called with effects of its own kind.
  FaultKind(FaultDescriptor<?> descriptor) {
    this.descriptor = (FaultDescriptor<Effect>) descriptor;
    this.word =
        Pattern.compile("_(.)")
            .matcher(name().toLowerCase(Locale.ROOT))
            .replaceAll(initial -> initial.group(1).toUpperCase(Locale.ROOT));
  }

  /**
   * Returns the kind of an effect. An {@link CustomFaultEffect} without a constant here counts as
   * the network fault that represents it.
   */
  public static FaultKind of(Effect effect) {
    return BY_WORD.getOrDefault(effect.kind(), NETWORK);
  }

  /**
   * Returns the kind of the faults that an effect causes, under which {@code fuzz.faults} lists it.
   * Unlike that of {@link #of}, its descriptor may not accept the effect.
   */
  public static FaultKind causedBy(Effect effect) {
    return CustomFaultEffect.unwrap(effect) instanceof PartitionNemesis ? PARTITION : of(effect);
  }

  /** Returns the YAML key of this kind. */
  public String word() {
    return word;
  }

  public FaultDescriptor<Effect> descriptor() {
    return descriptor;
  }

  /**
   * Like {@link #codecs(List, Codecs)}, with the names of the protocol's lies; empty to accept any.
   */
  public static OneOfCodec<Effect> codecs(
      List<String> messages, List<String> lieNames, Codecs codecs) {
    FaultCodecs common = FaultCodecs.of(messages, lieNames, codecs);
    OneOfCodec<Effect> effects = OneOfCodec.of("an effect");
    for (FaultKind each : values()) {
      effects =
          effects.or(
              each.word(),
              each.descriptor.about(),
              effect -> effect.kind().equals(each.word),
              new LazyCodec<>(() -> each.descriptor.codec(common)));
    }
    return effects;
  }
}
