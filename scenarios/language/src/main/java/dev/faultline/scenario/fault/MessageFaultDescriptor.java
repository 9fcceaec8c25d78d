package dev.faultline.scenario.fault;

import dev.faultline.fault.Effect.Fate;
import dev.faultline.fault.Effect.MessageFault;
import dev.faultline.fault.LinkEnd;
import dev.faultline.random.SeededRandom;
import dev.faultline.scenario.form.Codec;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.function.BiFunction;
import java.util.function.Function;
import java.util.stream.Stream;

/** Describes the faults that drop, delay, duplicate or corrupt individual messages. */
record MessageFaultDescriptor(
    String about,
    Function<FaultCodecs, Codec<MessageFault>> codecFactory,
    BiFunction<FaultParameterSource, SeededRandom, Fate> fate)
    implements DelayingFaultDescriptor<MessageFault> {
  static final MessageFaultDescriptor DROP =
      new MessageFaultDescriptor(
          "Drops individual messages.",
          codecs ->
              codecs
                  .messages(MessageKeys.Selected.class)
                  .as(MessageKeys.Selected::dropped, MessageKeys.Selected::of),
          (parameters, random) -> new Fate.Drop());

  static final MessageFaultDescriptor DELAY =
      new MessageFaultDescriptor(
          "Delays individual messages.",
          codecs ->
              codecs
                  .messages(MessageKeys.Delayed.class)
                  .as(MessageKeys.Delayed::fault, MessageKeys.Delayed::of),
          (parameters, random) -> new Fate.Delay(parameters.time(1e-3, 10, random.at("by"))));

  static final MessageFaultDescriptor DUPLICATE =
      new MessageFaultDescriptor(
          "Delivers individual messages twice.",
          codecs ->
              codecs
                  .messages(MessageKeys.Duplicated.class)
                  .orElse("after", Duration.ZERO)
                  .as(MessageKeys.Duplicated::fault, MessageKeys.Duplicated::of),
          (parameters, random) ->
              new Fate.Duplicate(parameters.time(1e-3, 10, random.at("after"))));

  static final MessageFaultDescriptor CORRUPT =
      new MessageFaultDescriptor(
          "Corrupts individual messages.",
          codecs ->
              codecs
                  .messages(MessageKeys.Selected.class)
                  .as(MessageKeys.Selected::corrupted, MessageKeys.Selected::of),
          (parameters, random) -> new Fate.Corrupt());

  @Override
  public Codec<MessageFault> codec(FaultCodecs codecs) {
    return codecFactory.apply(codecs);
  }

  @Override
  public MessageFault draw(FaultParameterSource parameters, SeededRandom random) {
    List<String> messages = parameters.scene().messages();
    boolean anyMessage = messages.isEmpty() || random.at("anyMessage").chance(0.2);
    return new MessageFault(
        fate.apply(parameters, random),
        LinkEnd.of(parameters.someOrAny(random.at("from"))),
        LinkEnd.of(parameters.someOrAny(random.at("to"))),
        anyMessage ? Optional.empty() : Optional.of(random.at("message").pick(messages)),
        (int) random.at("count").logUniform(1, 300));
  }

  @Override
  public long shrinkCost(MessageFault effect) {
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
  public Duration travel(MessageFault fault, Duration duration, BaselineTimings baseline) {
    return switch (fault.fate()) {
      case Fate.Drop drop -> BaselineTimings.NEVER;
      case Fate.Corrupt corrupt -> BaselineTimings.NEVER;
      case Fate.Delay(Duration by) -> baseline.latency().plus(by);
      case Fate.Duplicate(Duration after) -> baseline.latency().plus(after);
    };
  }
}
