package dev.faultline.scenario.fault;

import dev.faultline.scenario.form.Form;
import dev.faultline.scenario.form.Forms;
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
record NodeSetsCodec(Forms forms) implements Form<List<List<NodeId>>> {
  @Override
  public String what() {
    return "groups of nodes";
  }

  @Override
  public List<List<NodeId>> read(Value value) {
    List<List<NodeId>> sets = new ArrayList<>();
    Set<NodeId> named = new HashSet<>();
    for (Value item : value.items(this)) {
      List<NodeId> nodes = NodeLists.distinct(bracketed(item), set(), forms.nodeRange(), named);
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
        && (forms.roster().groupsAndClients().containsKey(word.text())
            || word.text().matches("[a-z][a-z-].*"))) {
      forms.group().read(item);
      return new Value(new Tree.Sequence(List.of(word), word.place()), item.path());
    }
    return item;
  }

  private Form<List<NodeId>> set() {
    return Forms.list(forms.node(), "a group of nodes such as [n1, n2]");
  }

  @Override
  public Tree write(List<List<NodeId>> sets) {
    return Forms.list(set(), what()).write(sets);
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
                    Forms.list(forms.nodeRange(), what()).schema(schemas),
                    forms.group().schema(schemas))));
  }
}
