package dev.faultline.scenario.fault;

import dev.faultline.fault.LinkEnd;
import dev.faultline.fault.Target;
import dev.faultline.scenario.form.Codec;
import dev.faultline.scenario.form.Codecs;
import dev.faultline.scenario.form.ScenarioNodes;
import dev.faultline.scenario.form.Schemas;
import dev.faultline.scenario.form.Value;
import dev.faultline.scenario.tree.Tree;
import dev.faultline.values.NodeId;
import java.util.List;
import tools.jackson.databind.node.ObjectNode;

/**
 * Codec for the senders or receivers of a fault on links: nodes, or a target such as {@code
 * leader}. Unlike in other targets, a region, zone or rack includes its clients.
 */
record LinkEndCodec(Codecs codecs, TargetCodec target) implements Codec<LinkEnd> {
  LinkEndCodec(Codecs codecs) {
    this(codecs, TargetCodec.nodes(codecs));
  }

  @Override
  public String what() {
    return target.what();
  }

  @Override
  public LinkEnd read(Value value) {
    if (value.tree() instanceof Tree.Sequence || isNameOfNodes(value)) {
      return LinkEnd.of(codecs.nodes().read(value));
    }
    Target read = target.read(value);
    return read instanceof Target.Named(List<NodeId> nodes)
        ? LinkEnd.of(nodes)
        : new LinkEnd.Selected(read);
  }

  /** A system's own names take precedence, as a service may be called {@code leader}. */
  private boolean isNameOfNodes(Value value) {
    ScenarioNodes roster = codecs.roster();
    return value.tree() instanceof Tree.Scalar word
        && (roster.groupsAndClients().containsKey(word.text())
            || roster.familyNames().find(word.text()).isPresent());
  }

  @Override
  public Tree write(LinkEnd value) {
    return value
        .selection()
        .map(target::write)
        .orElseGet(() -> codecs.nodes().write(value.listed()));
  }

  @Override
  public ObjectNode schema(Schemas schemas) {
    return target.schema(schemas);
  }

  @Override
  public boolean isEmpty(LinkEnd value) {
    return value.isAny();
  }
}
