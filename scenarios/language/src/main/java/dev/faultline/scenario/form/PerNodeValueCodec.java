package dev.faultline.scenario.form;

import dev.faultline.scenario.tree.Tree;
import dev.faultline.scenario.tree.Tree.Mapping;
import dev.faultline.values.NodeId;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;
import tools.jackson.databind.node.ObjectNode;

/**
 * Codec for a value per server: {@code { n1: 3, n2..n5: 1 }}. A server's name overrides a range
 * that contains it, so that {@code --set} can change one server.
 *
 * @param servers the servers that can be named
 */
record PerNodeValueCodec<T>(List<NodeId> servers, Codec<T> item)
    implements Codec<SortedMap<NodeId, T>> {
  @Override
  public String what() {
    String letter = servers.isEmpty() ? "n" : ScenarioNodes.letter(servers.getFirst());
    return "a mapping such as { " + letter + "1: …, " + letter + "2: … }";
  }

  @Override
  public SortedMap<NodeId, T> read(Value value) {
    SortedMap<NodeId, T> inRanges = new TreeMap<>();
    SortedMap<NodeId, T> values = new TreeMap<>();
    NodeCodec server = new NodeCodec(servers, List.of());
    for (Value key : value.keys(this)) {
      String name = Codecs.TEXT.read(key);
      Value given = value.get(name).orElseThrow();
      if (name.contains(NodeRangeCodec.TO)) {
        T shared = item.read(given);
        for (NodeId member :
            new NodeRangeCodec(
                    server, new LinkedHashMap<>(), new ScenarioNodes(List.of(), List.of()))
                .read(key)) {
          if (inRanges.put(member, shared) != null) {
            throw key.error(
                "expected ranges that do not overlap, got " + member + " in two ranges");
          }
        }
      } else {
        values.put(
            server
                .find(name)
                .orElseThrow(() -> new Value(key.tree(), given.path()).error(unknown(name))),
            item.read(given));
      }
    }
    inRanges.forEach(values::putIfAbsent);
    return values;
  }

  /** Offers no spelling hint for an unknown server, because a similar name is another server. */
  private String unknown(String name) {
    List<NodeId> alike =
        ScenarioNodes.tiers(servers).stream()
            .filter(tier -> name.startsWith(ScenarioNodes.letter(tier.getFirst())))
            .findFirst()
            .orElse(servers);
    return "unknown key, expected " + ScenarioNodes.span(alike, List.of());
  }

  @Override
  public Mapping write(SortedMap<NodeId, T> values) {
    return Tree.mapping(
        values.entrySet().stream()
            .map(entry -> Tree.entry(entry.getKey().name(), item.write(entry.getValue())))
            .toList());
  }

  @Override
  public ObjectNode schema(Schemas schemas) {
    ObjectNode schema = schemas.object().put("type", "object");
    schema.set(
        "patternProperties",
        schemas
            .object()
            .set("^[abd-z][1-9][0-9]*([.][.][abd-z][1-9][0-9]*)?$", item.schema(schemas)));
    return schema.put("additionalProperties", false);
  }
}
