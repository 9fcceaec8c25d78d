package dev.faultline.scenario;

import dev.faultline.fault.Anchor;
import dev.faultline.fault.FaultRule.DiskReached;
import dev.faultline.fault.FaultRule.FactReported;
import dev.faultline.scenario.TriggerKeys.EachDisk;
import dev.faultline.scenario.TriggerKeys.EachFact;
import dev.faultline.scenario.TriggerKeys.OnDisk;
import dev.faultline.scenario.TriggerKeys.OnFact;
import dev.faultline.scenario.TriggerKeys.RecurringTrigger;
import dev.faultline.scenario.form.Codec;
import dev.faultline.scenario.form.Codecs;
import dev.faultline.scenario.form.UnionCodec;
import dev.faultline.values.DurationRange;
import dev.faultline.values.Share;
import java.time.Duration;

/** Codecs for fault triggers, each of which is a reported fact or a disk sync. */
record TriggerCodecs(Codec<String> factName, Codecs codecs) {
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
    return new UnionCodec<>(
        "a fact such as { fact: BecameLeader }, or a disk point such as { disk: before-sync }",
        fact,
        disk,
        value -> value.get("disk").isEmpty(),
        Anchor.OnFact.class::isInstance);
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
    return new UnionCodec<>(
        "a fact such as { fact: BecameLeader, chance: 10% }, or a disk point such as"
            + " { disk: before-sync, chance: 1% }",
        fact,
        disk,
        value -> value.get("disk").isEmpty(),
        each -> each.trigger() instanceof FactReported);
  }
}
