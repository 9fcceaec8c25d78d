package dev.faultline.scenario.form;

import dev.faultline.scenario.tree.Tree;
import dev.faultline.scenario.tree.Tree.Mapping;
import dev.faultline.values.NodeId;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;
import tools.jackson.databind.node.ObjectNode;

/**
 * A value for each of some servers: {@code { n1: 3, n2: 1 }}.
 *
 * @param servers those that can be named
 */
record ByNodeForm<T>(List<NodeId> servers, Form<T> item) implements Form<SortedMap<NodeId, T>> {
  @Override
  public String what() {
    String letter = servers.isEmpty() ? "n" : Roster.letter(servers.getFirst());
    return "a mapping such as { " + letter + "1: …, " + letter + "2: … }";
  }

  @Override
  public SortedMap<NodeId, T> read(Value value) {
    Keys keys = Keys.ofServers(value, servers, this);
    SortedMap<NodeId, T> values = new TreeMap<>();
    for (NodeId server : servers) {
      keys.read(server.name(), item).ifPresent(read -> values.put(server, read));
    }
    return values;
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
        "patternProperties", schemas.object().set("^[abd-z][1-9][0-9]*$", item.schema(schemas)));
    return schema.put("additionalProperties", false);
  }
}
