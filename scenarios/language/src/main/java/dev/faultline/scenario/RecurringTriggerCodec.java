package dev.faultline.scenario;

import dev.faultline.fault.FaultRule.DiskReached;
import dev.faultline.fault.FaultRule.FactReported;
import dev.faultline.scenario.TriggerKeys.EachDisk;
import dev.faultline.scenario.TriggerKeys.EachFact;
import dev.faultline.scenario.TriggerKeys.RecurringTrigger;
import dev.faultline.scenario.form.EnumForm;
import dev.faultline.scenario.form.Form;
import dev.faultline.scenario.form.Forms;
import dev.faultline.scenario.form.RecordForm;
import dev.faultline.scenario.form.Schemas;
import dev.faultline.scenario.form.Value;
import dev.faultline.scenario.tree.Tree;
import dev.faultline.values.DurationRange;
import dev.faultline.values.NodeId;
import dev.faultline.values.Share;
import java.time.Duration;
import java.util.List;
import tools.jackson.databind.node.ObjectNode;

/**
 * Codec for a recurring fault trigger: a reported fact or a disk sync.
 *
 * @param facts the valid fact names; empty to accept any
 */
record RecurringTriggerCodec(List<String> facts, Forms forms) implements Form<RecurringTrigger> {
  @Override
  public String what() {
    return "a fact such as { fact: BecameLeader, chance: 10% }, or a disk point such as"
        + " { disk: before-sync, chance: 1% }";
  }

  @Override
  public RecurringTrigger read(Value value) {
    return value.get("disk").isPresent()
        ? disk().read(value).recurringTrigger()
        : fact().read(value).recurringTrigger();
  }

  @Override
  public Tree write(RecurringTrigger value) {
    return switch (value.trigger()) {
      case FactReported fact -> fact().write(EachFact.of(fact, value.chance()));
      case DiskReached disk -> disk().write(EachDisk.of(disk, value.chance()));
    };
  }

  @Override
  public ObjectNode schema(Schemas schemas) {
    return schemas.anyOf(List.of(fact().schema(schemas), disk().schema(schemas)));
  }

  private RecordForm<EachFact> fact() {
    RecordForm<EachFact> form =
        drawn(forms.record(EachFact.class), forms.node())
            .orElse("after", DurationRange.of(Duration.ZERO));
    return facts.isEmpty() ? form : form.with("fact", EnumForm.of(facts));
  }

  private RecordForm<EachDisk> disk() {
    return drawn(forms.record(EachDisk.class), forms.server());
  }

  private <K extends Record> RecordForm<K> drawn(RecordForm<K> form, Form<NodeId> node) {
    return form.with("node", node).orElse("chance", Share.ALL);
  }
}
