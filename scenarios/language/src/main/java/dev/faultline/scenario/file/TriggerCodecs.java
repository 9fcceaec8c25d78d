package dev.faultline.scenario.file;

import dev.faultline.fault.CallTrigger;
import dev.faultline.fault.EventTrigger;
import dev.faultline.fault.FaultRule.DiskReached;
import dev.faultline.fault.FaultRule.EventOccurred;
import dev.faultline.fault.MessageTrigger;
import dev.faultline.fault.MessageTrigger.Point;
import dev.faultline.fault.StartCondition;
import dev.faultline.scenario.file.TriggerKeys.EachCall;
import dev.faultline.scenario.file.TriggerKeys.EachDisk;
import dev.faultline.scenario.file.TriggerKeys.EachFact;
import dev.faultline.scenario.file.TriggerKeys.EachMessage;
import dev.faultline.scenario.file.TriggerKeys.OnCall;
import dev.faultline.scenario.file.TriggerKeys.OnDisk;
import dev.faultline.scenario.file.TriggerKeys.OnFact;
import dev.faultline.scenario.file.TriggerKeys.OnMessage;
import dev.faultline.scenario.file.TriggerKeys.RecurringTrigger;
import dev.faultline.scenario.form.Codec;
import dev.faultline.scenario.form.Codecs;
import dev.faultline.scenario.form.RecordCodec;
import dev.faultline.scenario.form.UnionCodec;
import dev.faultline.trace.CallSite;
import dev.faultline.values.DurationRange;
import dev.faultline.values.Share;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;

/**
 * Codecs for fault triggers, each of which is a reported fact, a message, a disk sync or a call.
 */
record TriggerCodecs(Codec<String> factName, Codec<String> messageName, Codecs codecs) {
  private static final Codec<Integer> NTH = Codecs.count(1, Integer.MAX_VALUE);

  private static final Codec<List<String>> STACK =
      Codecs.listOrNone(
          Codecs.pattern(
              "a class without its package, a method and optionally a line, such as Store.flush:88",
              "^[^\\s.,:()]+\\.[^\\s.,:()]+(:[1-9][0-9]*)?$"),
          "a list of stack frames, such as [Store.flush:88, Store.put]");

  /** Returns the codec of {@code on}, which fires once. */
  Codec<StartCondition> once() {
    Codec<StartCondition> fact =
        codecs
            .record(OnFact.class)
            .with("fact", factName)
            .with("nth", NTH)
            .orElse("nth", 1)
            .orElse("after", Duration.ZERO)
            .as(OnFact::anchor, anchor -> OnFact.of((StartCondition.OnEvent) anchor));
    Codec<StartCondition> disk =
        codecs
            .record(OnDisk.class)
            .with("nth", NTH)
            .orElse("nth", 1)
            .as(OnDisk::anchor, anchor -> OnDisk.of((StartCondition.OnDisk) anchor));
    Codec<StartCondition> message =
        codecs
            .record(OnMessage.class)
            .with("message", messageName)
            .with("nth", NTH)
            .orElse("when", Point.RECEIVED)
            .orElse("nth", 1)
            .orElse("after", Duration.ZERO)
            .as(OnMessage::anchor, anchor -> OnMessage.of((StartCondition.OnEvent) anchor));
    Codec<StartCondition> call =
        call(OnCall.class)
            .with("nth", NTH)
            .orElse("from", Duration.ZERO)
            .orElse("nth", 1)
            .orElse("after", Duration.ZERO)
            .as(OnCall::anchor, anchor -> OnCall.of((StartCondition.OnEvent) anchor));
    return union(
        "a fact such as { fact: BecameLeader }, a message such as { message: RequestVote }, or a"
            + " disk point such as { disk: before-sync }",
        fact,
        message,
        call,
        disk,
        anchor ->
            anchor instanceof StartCondition.OnEvent on
                ? Optional.of(on.event())
                : Optional.empty());
  }

  /** Returns the codec of {@code each}, which fires repeatedly. */
  Codec<RecurringTrigger> recurring() {
    Codec<RecurringTrigger> fact =
        codecs
            .record(EachFact.class)
            .with("fact", factName)
            .orElse("chance", Share.ALL)
            .orElse("after", DurationRange.of(Duration.ZERO))
            .as(
                EachFact::recurringTrigger,
                each -> EachFact.of((EventOccurred) each.trigger(), each.chance()));
    Codec<RecurringTrigger> disk =
        codecs
            .record(EachDisk.class)
            .orElse("chance", Share.ALL)
            .as(
                EachDisk::recurringTrigger,
                each -> EachDisk.of((DiskReached) each.trigger(), each.chance()));
    Codec<RecurringTrigger> message =
        codecs
            .record(EachMessage.class)
            .with("message", messageName)
            .orElse("when", Point.RECEIVED)
            .orElse("chance", Share.ALL)
            .orElse("after", DurationRange.of(Duration.ZERO))
            .as(
                EachMessage::recurringTrigger,
                each -> EachMessage.of((EventOccurred) each.trigger(), each.chance()));
    Codec<RecurringTrigger> call =
        call(EachCall.class)
            .orElse("chance", Share.ALL)
            .orElse("after", DurationRange.of(Duration.ZERO))
            .as(
                EachCall::recurringTrigger,
                each -> EachCall.of((EventOccurred) each.trigger(), each.chance()));
    return union(
        "a fact such as { fact: BecameLeader, chance: 10% }, a message such as"
            + " { message: RequestVote }, or a disk point such as { disk: before-sync, chance: 1% }",
        fact,
        message,
        call,
        disk,
        each ->
            each.trigger() instanceof EventOccurred on
                ? Optional.of(on.event())
                : Optional.empty());
  }

  private <R extends Record> RecordCodec<R> call(Class<R> keys) {
    return codecs
        .record(keys)
        .with("stack", STACK)
        .with("node", codecs.server())
        .orElse("when", CallSite.Point.BEFORE)
        .orElse("stack", List.of());
  }

  /** Joins the notations; {@code event} is empty for a disk point. */
  private static <T> Codec<T> union(
      String what,
      Codec<T> fact,
      Codec<T> message,
      Codec<T> call,
      Codec<T> disk,
      Function<T, Optional<EventTrigger>> event) {
    Codec<T> named =
        new UnionCodec<>(
            what,
            fact,
            message,
            value -> value.get("message").isEmpty(),
            trigger -> event.apply(trigger).filter(MessageTrigger.class::isInstance).isEmpty());
    Codec<T> ofAnySystem =
        new UnionCodec<>(
            what,
            named,
            disk,
            value -> value.get("disk").isEmpty(),
            trigger -> event.apply(trigger).isPresent());
    return new UnionCodec<>(
        what,
        ofAnySystem,
        call,
        value -> value.get("call").isEmpty(),
        trigger -> event.apply(trigger).filter(CallTrigger.class::isInstance).isEmpty());
  }
}
