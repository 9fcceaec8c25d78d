package dev.faultline.scenario.fault;

import dev.faultline.fault.Effect.Fate;
import dev.faultline.fault.Effect.MessageFault;
import dev.faultline.random.Luck;
import dev.faultline.scenario.form.Form;
import dev.faultline.simulation.Deployment;
import dev.faultline.simulation.TimingAssumption;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.function.BiFunction;
import java.util.function.Function;
import java.util.stream.Stream;

/**
 * Describes the faults that drop, delay, duplicate or corrupt individual messages.
 *
 * @param fate draws what happens to the messages
 */
record MessageFaultDescriptor(
    String about,
    Function<FaultForms, Form<MessageFault>> written,
    BiFunction<Pool, Luck, Fate> fate)
    implements Traits<MessageFault> {
  static final MessageFaultDescriptor DROP =
      new MessageFaultDescriptor(
          "Loses single messages.",
          forms ->
              forms
                  .messages(MessageKeys.Selected.class)
                  .as(MessageKeys.Selected::dropped, MessageKeys.Selected::of),
          (pool, luck) -> new Fate.Drop());

  static final MessageFaultDescriptor DELAY =
      new MessageFaultDescriptor(
          "Delays single messages.",
          forms ->
              forms
                  .messages(MessageKeys.Delayed.class)
                  .as(MessageKeys.Delayed::fault, MessageKeys.Delayed::of),
          (pool, luck) -> new Fate.Delay(pool.time(1e-3, 10, luck.at("by"))));

  static final MessageFaultDescriptor DUPLICATE =
      new MessageFaultDescriptor(
          "Delivers single messages twice.",
          forms ->
              forms
                  .messages(MessageKeys.Duplicated.class)
                  .orElse("after", Duration.ZERO)
                  .as(MessageKeys.Duplicated::fault, MessageKeys.Duplicated::of),
          (pool, luck) -> new Fate.Duplicate(pool.time(1e-3, 10, luck.at("after"))));

  static final MessageFaultDescriptor CORRUPT =
      new MessageFaultDescriptor(
          "Alters single messages.",
          forms ->
              forms
                  .messages(MessageKeys.Selected.class)
                  .as(MessageKeys.Selected::corrupted, MessageKeys.Selected::of),
          (pool, luck) -> new Fate.Corrupt());

  @Override
  public Form<MessageFault> form(FaultForms forms) {
    return written.apply(forms);
  }

  @Override
  public MessageFault draw(Pool pool, Luck luck) {
    List<String> messages = pool.scene().messages();
    boolean anyMessage = messages.isEmpty() || luck.at("anyMessage").chance(0.2);
    return new MessageFault(
        fate.apply(pool, luck),
        pool.someOrAny(luck.at("from")),
        pool.someOrAny(luck.at("to")),
        anyMessage ? Optional.empty() : Optional.of(luck.at("message").pick(messages)),
        (int) luck.at("count").magnitude(1, 300));
  }

  @Override
  public long strangeness(MessageFault effect) {
    return effect.count() == 1 ? 4 : 14;
  }

  @Override
  public Stream<MessageFault> milder(MessageFault fault) {
    return Stream.of(1, 2, fault.count() / 2, fault.count() - 1)
        .filter(count -> count > 0 && count < fault.count())
        .map(count ->
            new MessageFault(fault.fate(), fault.from(), fault.to(), fault.message(), count));
  }

  @Override
  public boolean isPossible(Deployment<?> system, boolean upgradable) {
    return system.budget().timing().delay().isEmpty();
  }

  @Override
  public boolean isBorne(MessageFault fault, TimingAssumption reliedOn) {
    return reliedOn.delay().isEmpty();
  }

  @Override
  public Duration travel(MessageFault fault, Duration lasts, Norm norm) {
    return switch (fault.fate()) {
      case Fate.Drop drop -> Norm.NEVER;
      case Fate.Corrupt corrupt -> Norm.NEVER;
      case Fate.Delay(Duration by) -> norm.latency().plus(by);
      case Fate.Duplicate(Duration after) -> norm.latency().plus(after);
    };
  }
}
