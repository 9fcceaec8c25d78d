package dev.faultline.scenario.fault;

import dev.faultline.scenario.form.Codec;
import dev.faultline.scenario.form.Codecs;
import dev.faultline.scenario.form.Schemas;
import dev.faultline.scenario.form.Value;
import dev.faultline.scenario.tree.Tree;
import dev.faultline.values.NodeId;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import tools.jackson.databind.node.ObjectNode;

/**
 * Codec for disjoint sets of nodes: {@code [[n1, n2], [n3]]}. A group or a site is a set by itself:
 * {@code [eu, [us, asia]]}.
 */
record NodeSetsCodec(Codecs codecs) implements Codec<List<List<NodeId>>> {
  @Override
  public String what() {
    return "groups of nodes";
  }

  @Override
  public List<List<NodeId>> read(Value value) {
    List<List<NodeId>> sets = new ArrayList<>();
    Set<NodeId> named = new HashSet<>();
    for (Value item : value.items(this)) {
      List<NodeId> nodes =
          NodeListReader.distinct(bracketed(item), set(), codecs.nodeRange(), named);
      sets.add(nodes);
      named.addAll(nodes);
    }
    return sets;
  }

  /**
   * Wraps a group or site name in a list, so that it forms a set of its own. Node names are not
   * wrapped, because {@code [n1, n2]} could mean one set or two.
   */
  private Value bracketed(Value item) {
    if (item.tree() instanceof Tree.Scalar word
        && (codecs.roster().groupsAndClients().containsKey(word.text())
            || word.text().matches("[a-z][a-z-].*"))) {
      if (codecs.roster().tier(item).isEmpty()) {
        codecs.group().read(item);
      }
      return new Value(new Tree.Sequence(List.of(word), word.place()), item.path());
    }
    return item;
  }

  private Codec<List<NodeId>> set() {
    return Codecs.list(codecs.node(), "a group of nodes such as [n1, n2]");
  }

  @Override
  public Tree write(List<List<NodeId>> sets) {
    return Codecs.list(set(), what()).write(sets);
  }

  @Override
  public ObjectNode schema(Schemas schemas) {
    return schemas
        .object()
        .put("type", "array")
        .set(
            "items",
            schemas.anyOf(
                List.of(
                    Codecs.list(codecs.nodeRange(), what()).schema(schemas),
                    codecs.group().schema(schemas))));
  }
}
