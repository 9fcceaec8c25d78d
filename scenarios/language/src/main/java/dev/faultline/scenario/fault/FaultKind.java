package dev.faultline.scenario.fault;

import dev.faultline.fault.Effect;
import dev.faultline.scenario.form.Forms;
import dev.faultline.scenario.form.OneOfForm;
import java.util.List;
import java.util.Locale;

/** The kinds of fault; each is named like the key of its effect in a scenario. */
public enum FaultKind {
  PARTITION(new PartitionTraits()),
  CLOG(new ClogTraits()),
  NETWORK(new NetworkTraits()),
  CRASH(new CrashTraits(false)),
  WIPE(new CrashTraits(true)),
  KILL(new KillTraits()),
  STOP(new StopTraits()),
  ROLLING_RESTART(new RollingRestartTraits()),
  PAUSE(new PauseTraits()),
  SLOW(new SlowTraits()),
  DISK(new DiskTraits()),
  CLOCK(new ClockTraits()),
  UPGRADE(new UpgradeTraits()),
  ADD(OrderTraits.ADD),
  REMOVE(OrderTraits.REMOVE),
  REPLACE(OrderTraits.REPLACE),
  MEMBERS(OrderTraits.MEMBERS),
  TRANSFER(OrderTraits.TRANSFER),
  DROP(MessageTraits.DROP),
  DELAY(MessageTraits.DELAY),
  DUPLICATE(MessageTraits.DUPLICATE),
  CORRUPT(MessageTraits.CORRUPT);

  @SuppressWarnings("ImmutableEnumChecker") // They are records that hold no state.
  private final Traits<Effect> traits;

  @SuppressWarnings("unchecked") // Traits are only asked about effects of their own kind.
  FaultKind(Traits<?> traits) {
    this.traits = (Traits<Effect>) traits;
  }

  /** The kind of an effect. */
  public static FaultKind of(Effect effect) {
    return effect instanceof Effect.RollingRestart
        ? ROLLING_RESTART
        : valueOf(effect.kind().toUpperCase(Locale.ROOT));
  }

  /** The key of its effect. */
  public String word() {
    return this == ROLLING_RESTART ? "rollingRestart" : name().toLowerCase(Locale.ROOT);
  }

  /** All else that is known of it. */
  public Traits<Effect> traits() {
    return traits;
  }

  /**
   * What a fault does: each kind has a key of its own.
   *
   * @param messages the names of the protocol's messages; empty for any
   */
  public static OneOfForm<Effect> forms(List<String> messages, Forms forms) {
    FaultForms common = FaultForms.of(messages, forms);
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
