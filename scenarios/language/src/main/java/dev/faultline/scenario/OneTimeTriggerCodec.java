package dev.faultline.scenario;

import dev.faultline.fault.Anchor;
import dev.faultline.scenario.form.EnumForm;
import dev.faultline.scenario.form.Form;
import dev.faultline.scenario.form.Forms;
import dev.faultline.scenario.form.RecordForm;
import dev.faultline.scenario.form.Schemas;
import dev.faultline.scenario.form.Value;
import dev.faultline.scenario.tree.Tree;
import dev.faultline.values.NodeId;
import java.time.Duration;
import java.util.List;
import tools.jackson.databind.node.ObjectNode;

/**
 * Codec for a one-time fault trigger: a reported fact or a disk sync.
 *
 * @param facts the valid fact names; empty to accept any
 */
record OneTimeTriggerCodec(List<String> facts, Forms forms) implements Form<Anchor> {
  @Override
  public String what() {
    return "a fact such as { fact: BecameLeader }, or a disk point such as { disk: before-sync }";
  }

  @Override
  public Anchor read(Value value) {
    return value.get("disk").isPresent()
        ? disk().read(value).anchor()
        : fact().read(value).anchor();
  }

  @Override
  public Tree write(Anchor value) {
    return switch (value) {
      case Anchor.OnFact fact -> fact().write(TriggerKeys.OnFact.of(fact));
      case Anchor.OnDisk disk -> disk().write(TriggerKeys.OnDisk.of(disk));
      case Anchor.At at -> throw new IllegalArgumentException("a time waits for nothing: " + at);
    };
  }

  @Override
  public ObjectNode schema(Schemas schemas) {
    return schemas.anyOf(List.of(fact().schema(schemas), disk().schema(schemas)));
  }

  private RecordForm<TriggerKeys.OnFact> fact() {
    RecordForm<TriggerKeys.OnFact> form =
        counted(forms.record(TriggerKeys.OnFact.class), forms.node())
            .orElse("after", Duration.ZERO);
    return facts.isEmpty() ? form : form.with("fact", EnumForm.of(facts));
  }

  private RecordForm<TriggerKeys.OnDisk> disk() {
    return counted(forms.record(TriggerKeys.OnDisk.class), forms.server());
  }

  private <K extends Record> RecordForm<K> counted(RecordForm<K> form, Form<NodeId> node) {
    return form.with("node", node).with("nth", Forms.count(1, Integer.MAX_VALUE)).orElse("nth", 1);
  }
}
