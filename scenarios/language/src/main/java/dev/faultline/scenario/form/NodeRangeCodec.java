package dev.faultline.scenario.form;

import dev.faultline.fault.Target;
import dev.faultline.scenario.tree.Tree;
import dev.faultline.scenario.tree.Tree.Kind;
import dev.faultline.scenario.tree.WordListFormatter;
import dev.faultline.values.NodeId;
import java.util.List;
import java.util.Optional;
import java.util.SequencedMap;
import java.util.stream.Stream;
import tools.jackson.databind.node.ObjectNode;

/**
 * Codec for an entry of a node list: a name, a range such as {@code c1..c30}, a group or a tier.
 */
record NodeRangeCodec(
    NodeCodec node, SequencedMap<String, List<NodeId>> groups, ScenarioNodes roster)
    implements Codec<List<NodeId>> {
  static final String TO = "..";

  @Override
  public String what() {
    List<String> names = groupsAndTiers();
    return names.isEmpty()
        ? node.what()
        : node.what() + " or a group (" + WordListFormatter.either(names) + ")";
  }

  private List<String> groupsAndTiers() {
    return Stream.concat(groups.keySet().stream(), roster.tierTargets().stream()).toList();
  }

  @Override
  public List<NodeId> read(Value value) {
    String text = value.scalar(this, Kind.TEXT);
    int middle = text.indexOf(TO);
    if (groups.containsKey(text)) {
      return groups.get(text);
    }
    Optional<List<NodeId>> tier = roster.tier(value);
    if (tier.isPresent()) {
      return tier.get();
    }
    if (middle < 0) {
      return List.of(node.find(text).orElseThrow(() -> roster.unknownName(value, what(), words())));
    }
    String first = text.substring(0, middle);
    String last = text.substring(middle + TO.length());
    return Stream.of(node.servers(), node.clients())
        .flatMap(nodes -> ScenarioNodes.tiers(nodes).stream())
        .map(nodes -> between(nodes, first, last))
        .filter(nodes -> !nodes.isEmpty())
        .findFirst()
        .orElseThrow(() ->
            value.expected("a range within " + ScenarioNodes.span(node.servers(), node.clients())));
  }

  private List<String> words() {
    return Stream.concat(groupsAndTiers().stream(), node.familyNames().words().stream()).toList();
  }

  /** Returns the inclusive range; empty if an end is unknown or the ends are reversed. */
  private static List<NodeId> between(List<NodeId> nodes, String first, String last) {
    List<String> names = nodes.stream().map(NodeId::name).toList();
    int from = names.indexOf(first);
    int to = names.indexOf(last);
    return from < 0 || to < from ? List.of() : nodes.subList(from, to + 1);
  }

  /** Writes single nodes only, so that a recording names exactly the nodes that were affected. */
  @Override
  public Tree write(List<NodeId> value) {
    return node.write(value.getFirst());
  }

  @Override
  public ObjectNode schema(Schemas schemas) {
    String one = node.letters() + node.number();
    return schemas.text("^(" + one + "([.][.]" + one + ")?|" + Target.Group.NAME + ")$");
  }
}
