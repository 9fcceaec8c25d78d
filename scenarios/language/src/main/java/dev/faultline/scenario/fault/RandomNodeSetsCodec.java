package dev.faultline.scenario.fault;

import dev.faultline.fault.Target;
import dev.faultline.network.Placement.Site;
import dev.faultline.scenario.form.Codec;
import dev.faultline.scenario.form.Codecs;
import dev.faultline.scenario.form.Keys;
import dev.faultline.scenario.form.RecordCodec;
import dev.faultline.scenario.form.Schemas;
import dev.faultline.scenario.form.Value;
import dev.faultline.scenario.tree.Tree;
import dev.faultline.values.About;
import dev.faultline.values.NodeId;
import java.util.ArrayList;
import java.util.List;
import tools.jackson.databind.node.ObjectNode;

/**
 * Codec for random targets by location: a whole zone, {@code { random: 1, of: zones }}; one of the
 * listed sites, {@code of: [eu-a, eu-b]}; or servers of one site, {@code of: eu-a}.
 */
record RandomNodeSetsCodec(Codecs codecs, List<Site> sites) implements Codec<Target.RandomSets> {
  private record Drawn(
      @About("The number of sets to pick at random, among those with a running node.") int random,
      @About("Sets of nodes that fail together.") List<List<NodeId>> of) {}

  /** Returns whether a random target is drawn by location rather than from a server group. */
  boolean fits(Value value) {
    return value
        .get("of")
        .filter(of -> of.tree() instanceof Tree.Sequence || !named(of).isEmpty())
        .isPresent();
  }

  /**
   * Returns the node sets for the name of a domain level, a site or a tier; empty for any other
   * value.
   */
  private List<List<NodeId>> named(Value of) {
    String word = of.tree() instanceof Tree.Scalar scalar ? scalar.text() : "";
    List<List<NodeId>> sets = new ArrayList<>();
    for (Site site : sites) {
      if (site.name().equals(word)) {
        site.servers().forEach(server -> sets.add(List.of(server)));
      } else if (site.extent().plural().equals(word) && !site.servers().isEmpty()) {
        sets.add(site.servers());
      }
    }
    codecs.roster().tier(of).ifPresent(tier -> tier.forEach(server -> sets.add(List.of(server))));
    return sets;
  }

  @Override
  public String what() {
    return listed().what();
  }

  @Override
  public Target.RandomSets read(Value value) {
    Keys keys = listed().keys(value);
    Value of = keys.get("of").orElseThrow();
    List<List<NodeId>> sets =
        of.tree() instanceof Tree.Sequence ? new NodeSetsCodec(codecs).read(of) : named(of);
    if (sets.isEmpty()) {
      throw of.expected("at least one group of nodes");
    }
    return new Target.RandomSets(keys.require("random", Codecs.count(1, sets.size())), sets);
  }

  @Override
  public Tree write(Target.RandomSets target) {
    return listed().write(new Drawn(target.count(), target.sets()));
  }

  @Override
  public ObjectNode schema(Schemas schemas) {
    return listed().schema(schemas);
  }

  private RecordCodec<Drawn> listed() {
    return codecs
        .record(Drawn.class)
        .with("random", Codecs.count(1, Integer.MAX_VALUE))
        .with("of", new NodeSetsCodec(codecs));
  }
}
