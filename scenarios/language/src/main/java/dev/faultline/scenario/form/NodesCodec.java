package dev.faultline.scenario.form;

import dev.faultline.scenario.tree.Tree;
import dev.faultline.scenario.tree.Tree.Sequence;
import dev.faultline.values.NodeId;
import java.util.List;
import java.util.SequencedMap;
import tools.jackson.databind.node.ObjectNode;

/** Codec for a node, a range of nodes, a group, or a list of these. */
record NodesCodec(NodeCodec node, SequencedMap<String, List<NodeId>> groups)
    implements Form<List<NodeId>> {
  @Override
  public String what() {
    return range().what() + ", or a list of some";
  }

  @Override
  public List<NodeId> read(Value value) {
    NodeRangeCodec range = range();
    return value.tree() instanceof Sequence
        ? new ListCodec<>(range, what(), 1).read(value).stream().flatMap(List::stream).toList()
        : range.read(value);
  }

  private NodeRangeCodec range() {
    return new NodeRangeCodec(node, groups);
  }

  @Override
  public Tree write(List<NodeId> value) {
    return new OneOrManyCodec<>(node, what()).write(value);
  }

  @Override
  public ObjectNode schema(Schemas schemas) {
    return new OneOrManyCodec<>(range(), what()).schema(schemas);
  }
}
