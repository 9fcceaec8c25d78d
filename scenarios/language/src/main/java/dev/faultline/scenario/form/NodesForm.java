package dev.faultline.scenario.form;

import dev.faultline.scenario.tree.Tree;
import dev.faultline.scenario.tree.Tree.Sequence;
import dev.faultline.values.NodeId;
import java.util.List;
import java.util.SequencedMap;
import tools.jackson.databind.node.ObjectNode;

/** A node, a range of nodes, a group, or a list of these. */
record NodesForm(NodeForm node, SequencedMap<String, List<NodeId>> groups)
    implements Form<List<NodeId>> {
  @Override
  public String what() {
    return range().what() + ", or a list of some";
  }

  @Override
  public List<NodeId> read(Value value) {
    NodeRangeForm range = range();
    return value.tree() instanceof Sequence
        ? new ListForm<>(range, what(), 1).read(value).stream().flatMap(List::stream).toList()
        : range.read(value);
  }

  private NodeRangeForm range() {
    return new NodeRangeForm(node, groups);
  }

  @Override
  public Tree write(List<NodeId> value) {
    return new SomeForm<>(node, what()).write(value);
  }

  @Override
  public ObjectNode schema(Schemas schemas) {
    return new SomeForm<>(range(), what()).schema(schemas);
  }
}
