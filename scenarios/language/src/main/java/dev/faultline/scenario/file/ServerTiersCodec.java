package dev.faultline.scenario.file;

import dev.faultline.scenario.form.Codec;
import dev.faultline.scenario.form.Codecs;
import dev.faultline.scenario.form.Keys;
import dev.faultline.scenario.form.ScenarioNodes;
import dev.faultline.scenario.form.Schemas;
import dev.faultline.scenario.form.Value;
import dev.faultline.scenario.tree.Tree;
import dev.faultline.simulation.Protocol;
import dev.faultline.simulation.Tier;
import dev.faultline.values.NodeId;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import tools.jackson.databind.node.ObjectNode;

/**
 * Codec for {@code system.nodes}: the number of servers in the first tier, or in each tier, as in
 * {@code { servers: 100, balancers: 2 }}.
 */
record ServerTiersCodec(List<Tier> tiers, int firstNumber) implements Codec<List<NodeId>> {
  ServerTiersCodec(Protocol<?> protocol) {
    this(protocol.tiers(), protocol.firstServerNumber());
  }

  /** Returns the servers when every tier has its default size. */
  List<NodeId> usual() {
    return servers(Tier::usual);
  }

  /** Returns the servers when the first tier has this size and the others their defaults. */
  List<NodeId> sized(int count) {
    return servers(tier -> tier.equals(tiers.getFirst()) ? count : tier.usual());
  }

  private List<NodeId> servers(Function<Tier, Integer> count) {
    return tiers.stream()
        .flatMap(tier ->
            ScenarioNodes.numbered(String.valueOf(tier.letter()), firstNumber, count.apply(tier))
                .stream())
        .toList();
  }

  private static Codec<Integer> count(Tier tier) {
    return Codecs.count(tier.least(), SystemCodec.MAX_NODES);
  }

  @Override
  public String what() {
    return count(tiers.getFirst()).what();
  }

  @Override
  public List<NodeId> read(Value value) {
    if (!(value.tree() instanceof Tree.Mapping)) {
      return sized(count(tiers.getFirst()).read(value));
    }
    Keys keys = Keys.of(value, tiers.stream().map(Tier::name).toList(), this);
    return servers(tier -> keys.read(tier.name(), count(tier)).orElse(tier.usual()));
  }

  @Override
  public Tree write(List<NodeId> servers) {
    return tiers.size() == 1
        ? Tree.number(servers.size())
        : Tree.mapping(
            tiers.stream()
                .map(tier -> Tree.entry(tier.name(), Tree.number(tier.among(servers).size())))
                .toList());
  }

  @Override
  public ObjectNode schema(Schemas schemas) {
    return schema(schemas, Map.of());
  }

  /** Returns the schema in which the tiers also have these names. */
  ObjectNode schema(Schemas schemas, Map<String, Tier> names) {
    Map<String, Tier> all = new LinkedHashMap<>();
    tiers.forEach(tier -> all.put(tier.name(), tier));
    all.putAll(names);
    ObjectNode each = schemas.object();
    all.forEach((name, tier) ->
        schemas.addProperty(
            each,
            name,
            "The number of servers, named " + tier.letter() + firstNumber + " onwards.",
            count(tier)));
    return schemas.anyOf(
        List.of(count(tiers.getFirst()).schema(schemas), schemas.closedObject(each, List.of())));
  }
}
