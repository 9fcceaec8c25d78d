package dev.faultline.scenario.form;

import dev.faultline.fault.Target;
import dev.faultline.network.Domain;
import dev.faultline.network.Domain.Extent;
import dev.faultline.scenario.tree.Tree;
import dev.faultline.values.NodeId;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.SequencedMap;
import java.util.Set;
import java.util.stream.Stream;
import tools.jackson.databind.node.ObjectNode;

/**
 * Codec for one level of failure domains (regions, zones or racks): {@code { eu: [n1, c1..c4], us:
 * [us-a, us-b] }}, or a list of names.
 *
 * @param parts the names of the domains of the next lower level
 */
record FailureDomainsCodec(Extent extent, ScenarioNodes roster, List<String> parts)
    implements Codec<List<Domain>> {
  private static final int MAX_REGIONS = 100;
  private static final int MAX_DOMAINS = 1000;

  @Override
  public String what() {
    return extent.plural() + " such as { east: [n1, n2], west: [n3] } or [east, west]";
  }

  @Override
  public List<Domain> read(Value value) {
    List<Value> names = value.tree() instanceof Tree.Mapping ? value.keys(this) : value.items(this);
    int most = extent == Extent.REGION ? MAX_REGIONS : MAX_DOMAINS;
    if (names.size() > most) {
      throw value.error(
          "expected at most " + most + " " + extent.plural() + ", got " + names.size());
    }
    NodeRangeCodec member = member();
    return names.stream()
        .map(this::name)
        .map(name -> domain(name, value.get(name).map(this::entries).orElse(List.of()), member))
        .toList();
  }

  private String name(Value value) {
    String name = value.scalar(this, Tree.Kind.TEXT);
    if (!name.matches("[a-z][a-z0-9-]{0,62}")) {
      throw value.expected(
          "a name of up to 63 lower-case letters, digits and '-' that begins with a letter");
    }
    boolean likeNode =
        name.matches(".[0-9]+")
            && roster.servers().stream().map(ScenarioNodes::letter).anyMatch(name::startsWith);
    if (likeNode
        || !Target.Group.isFree(name)
        || roster.groups().containsKey(name)
        || Stream.of(Extent.values()).map(Extent::plural).anyMatch(name::equals)) {
      throw value.error(
          "no "
              + extent.word()
              + " can be called '"
              + name
              + "', because that name already refers to other nodes");
    }
    return name;
  }

  private List<Value> entries(Value members) {
    return members.tree() instanceof Tree.Sequence ? members.items(this) : List.of(members);
  }

  private Domain domain(String name, List<Value> entries, NodeRangeCodec member) {
    Set<NodeId> nodes = new LinkedHashSet<>();
    Set<String> inside = new LinkedHashSet<>();
    for (Value entry : entries) {
      nodes.addAll(member.read(entry));
      Optional.of(Codecs.TEXT.read(entry)).filter(parts::contains).ifPresent(inside::add);
    }
    return new Domain(name, List.copyOf(nodes), List.copyOf(inside));
  }

  /**
   * Returns the codec for one member of a failure domain: a node, a group, or a smaller domain such
   * as a zone in a region. The name of a smaller domain resolves to no nodes here.
   */
  private NodeRangeCodec member() {
    SequencedMap<String, List<NodeId>> groups = roster.groupsAndClients();
    parts.forEach(part -> groups.put(part, List.of()));
    return new NodeRangeCodec(new NodeCodec(roster.servers(), roster.clients()), groups, roster);
  }

  @Override
  public Tree write(List<Domain> domains) {
    return Tree.mapping(
        domains.stream().map(domain -> Tree.entry(domain.name(), members(domain))).toList());
  }

  private static Tree members(Domain domain) {
    return Tree.list(
        Stream.concat(domain.parts().stream(), domain.nodes().stream().map(NodeId::name))
            .map(Tree::text)
            .toList());
  }

  @Override
  public ObjectNode schema(Schemas schemas) {
    Codec<String> name = new ServerGroupCodec(roster);
    ObjectNode mapping = schemas.object().put("type", "object");
    mapping.set("propertyNames", name.schema(schemas));
    mapping.set(
        "additionalProperties",
        schemas.anyOf(
            List.of(
                member().schema(schemas), Codecs.listOrNone(member(), what()).schema(schemas))));
    return schemas.named(
        "Domains",
        () -> schemas.anyOf(List.of(mapping, Codecs.listOrNone(name, what()).schema(schemas))));
  }
}
