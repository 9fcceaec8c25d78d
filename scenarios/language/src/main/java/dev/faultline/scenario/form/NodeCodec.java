package dev.faultline.scenario.form;

import dev.faultline.scenario.tree.Tree;
import dev.faultline.scenario.tree.Tree.Kind;
import dev.faultline.values.NodeId;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import tools.jackson.databind.node.ObjectNode;

/** Codec for the name of one of the given servers and clients. */
record NodeCodec(List<NodeId> servers, List<NodeId> clients, ExtraNodeNames familyNames)
    implements Codec<NodeId> {

  NodeCodec(List<NodeId> servers, List<NodeId> clients) {
    this(servers, clients, ExtraNodeNames.NONE);
  }

  @Override
  public String what() {
    if (servers.isEmpty() && clients.isEmpty()) {
      return "a client, of which the scenario has none";
    }
    String kind = clients.isEmpty() ? "a server" : servers.isEmpty() ? "a client" : "a node";
    return kind
        + " ("
        + ScenarioNodes.span(servers, clients)
        + ")"
        + familyNames.what().map(", "::concat).orElse("");
  }

  @Override
  public NodeId read(Value value) {
    return find(value.scalar(this, Kind.TEXT)).orElseThrow(() -> value.expected(what()));
  }

  Optional<NodeId> find(String name) {
    return Stream.concat(servers.stream(), clients.stream())
        .filter(node -> node.name().equals(name))
        .findFirst()
        .or(() -> familyNames.find(name));
  }

  @Override
  public Tree write(NodeId value) {
    return Tree.text(value.name());
  }

  @Override
  public ObjectNode schema(Schemas schemas) {
    return schemas.text("^" + letters() + number() + "$");
  }

  /** Returns the regex for the rest of their names. Some systems number their servers from 0. */
  String number() {
    return servers.isEmpty() ? "[1-9][0-9]*" : "(0|[1-9][0-9]*)";
  }

  /** Returns the regex character class for the first letter of these nodes' names. */
  String letters() {
    return "[" + (servers.isEmpty() ? "" : "abd-z") + (clients.isEmpty() ? "" : "c") + "]";
  }
}
