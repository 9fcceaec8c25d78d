package dev.faultline.scenario;

import dev.faultline.fault.Anchor;
import dev.faultline.fault.FaultRule.DiskReached;
import dev.faultline.fault.FaultRule.FactReported;
import dev.faultline.fault.MessageTrigger;
import dev.faultline.fault.MessageTrigger.Point;
import dev.faultline.scenario.TriggerKeys.EachDisk;
import dev.faultline.scenario.TriggerKeys.EachFact;
import dev.faultline.scenario.TriggerKeys.EachMessage;
import dev.faultline.scenario.TriggerKeys.OnDisk;
import dev.faultline.scenario.TriggerKeys.OnFact;
import dev.faultline.scenario.TriggerKeys.OnMessage;
import dev.faultline.scenario.TriggerKeys.RecurringTrigger;
import dev.faultline.scenario.form.Codec;
import dev.faultline.scenario.form.Codecs;
import dev.faultline.scenario.form.UnionCodec;
import dev.faultline.values.DurationRange;
import dev.faultline.values.Share;
import java.time.Duration;
import java.util.Optional;
import java.util.function.Function;

/** Codecs for fault triggers, each of which is a reported fact, a message or a disk sync. */
record TriggerCodecs(Codec<String> factName, Codec<String> messageName, Codecs codecs) {
  private static final Codec<Integer> NTH = Codecs.count(1, Integer.MAX_VALUE);

  /** Returns the codec of {@code on}, which fires once. */
  Codec<Anchor> once() {
    Codec<Anchor> fact =
        codecs
            .record(OnFact.class)
            .with("fact", factName)
            .with("nth", NTH)
            .orElse("nth", 1)
            .orElse("after", Duration.ZERO)
            .as(OnFact::anchor, anchor -> OnFact.of((Anchor.OnFact) anchor));
    Codec<Anchor> disk =
        codecs
            .record(OnDisk.class)
            .with("nth", NTH)
            .orElse("nth", 1)
            .as(OnDisk::anchor, anchor -> OnDisk.of((Anchor.OnDisk) anchor));
    Codec<Anchor> message =
        codecs
            .record(OnMessage.class)
            .with("message", messageName)
            .with("nth", NTH)
            .orElse("when", Point.RECEIVED)
            .orElse("nth", 1)
            .orElse("after", Duration.ZERO)
            .as(OnMessage::anchor, anchor -> OnMessage.of((Anchor.OnFact) anchor));
    return union(
        "a fact such as { fact: BecameLeader }, a message such as { message: RequestVote }, or a"
            + " disk point such as { disk: before-sync }",
        fact,
        message,
        disk,
        anchor -> anchor instanceof Anchor.OnFact on ? Optional.of(on.fact()) : Optional.empty());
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
                each -> EachFact.of((FactReported) each.trigger(), each.chance()));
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
                each -> EachMessage.of((FactReported) each.trigger(), each.chance()));
    return union(
        "a fact such as { fact: BecameLeader, chance: 10% }, a message such as"
            + " { message: RequestVote }, or a disk point such as { disk: before-sync, chance: 1% }",
        fact,
        message,
        disk,
        each ->
            each.trigger() instanceof FactReported on ? Optional.of(on.fact()) : Optional.empty());
  }

  /** Joins the three notations; {@code name} is empty for a disk point. */
  private static <T> Codec<T> union(
      String what,
      Codec<T> fact,
      Codec<T> message,
      Codec<T> disk,
      Function<T, Optional<String>> name) {
    Codec<T> named =
        new UnionCodec<>(
            what,
            fact,
            message,
            value -> value.get("message").isEmpty(),
            trigger -> name.apply(trigger).flatMap(MessageTrigger::named).isEmpty());
    return new UnionCodec<>(
        what,
        named,
        disk,
        value -> value.get("disk").isEmpty(),
        trigger -> name.apply(trigger).isPresent());
  }
}
