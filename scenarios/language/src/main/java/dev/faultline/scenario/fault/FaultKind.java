package dev.faultline.scenario.fault;

import dev.faultline.fault.Effect;
import dev.faultline.scenario.form.Forms;
import dev.faultline.scenario.form.OneOfForm;
import java.util.List;
import java.util.Locale;

/** The kinds of fault; each is named like the key of its effect in a scenario. */
public enum FaultKind {
  PARTITION(new PartitionDescriptor()),
  CLOG(new ClogDescriptor()),
  NETWORK(new NetworkFaultDescriptor()),
  CRASH(new CrashDescriptor(false)),
  WIPE(new CrashDescriptor(true)),
  KILL(new KillDescriptor()),
  STOP(new StopDescriptor()),
  ROLLING_RESTART(new RollingRestartDescriptor()),
  PAUSE(new PauseDescriptor()),
  SLOW(new SlowNodeDescriptor()),
  DISK(new DiskFaultDescriptor()),
  CLOCK(new ClockFaultDescriptor()),
  UPGRADE(new UpgradeDescriptor()),
  ADD(AdminCommandDescriptor.ADD),
  REMOVE(AdminCommandDescriptor.REMOVE),
  REPLACE(AdminCommandDescriptor.REPLACE),
  MEMBERS(AdminCommandDescriptor.MEMBERS),
  TRANSFER(AdminCommandDescriptor.TRANSFER),
  DROP(MessageFaultDescriptor.DROP),
  DELAY(MessageFaultDescriptor.DELAY),
  DUPLICATE(MessageFaultDescriptor.DUPLICATE),
  CORRUPT(MessageFaultDescriptor.CORRUPT),
  ROLLOUT(new RolloutDescriptor()),
  DRAIN(new DrainDescriptor()),
  ERRORS(new ErrorsDescriptor()),
  TRAITOR(new TraitorDescriptor());

  @SuppressWarnings("ImmutableEnumChecker") // Descriptors are stateless records.
  private final Traits<Effect> traits;

  @SuppressWarnings("unchecked") // A descriptor is only called with effects of its own kind.
  FaultKind(Traits<?> traits) {
    this.traits = (Traits<Effect>) traits;
  }

  public static FaultKind of(Effect effect) {
    return effect instanceof Effect.RollingRestart
        ? ROLLING_RESTART
        : valueOf(effect.kind().toUpperCase(Locale.ROOT));
  }

  /** Returns the YAML key of this kind. */
  public String word() {
    return this == ROLLING_RESTART ? "rollingRestart" : name().toLowerCase(Locale.ROOT);
  }

  public Traits<Effect> traits() {
    return traits;
  }

  /**
   * Returns the codec for fault effects, with one key for each kind.
   *
   * @param messages the names of the protocol's messages; empty to accept any
   */
  public static OneOfForm<Effect> forms(List<String> messages, Forms forms) {
    return forms(messages, List.of(), forms);
  }

  /**
   * Like {@link #forms(List, Forms)}, with the names of the protocol's lies; empty to accept any.
   */
  public static OneOfForm<Effect> forms(List<String> messages, List<String> lieNames, Forms forms) {
    FaultForms common = FaultForms.of(messages, lieNames, forms);
    OneOfForm<Effect> effects = OneOfForm.of("an effect");
    for (FaultKind each : values()) {
      effects =
          effects.or(
              each.word(),
              each.traits.about(),
              effect -> of(effect) == each,
              each.traits.form(common));
    }
    return effects;
  }
}
