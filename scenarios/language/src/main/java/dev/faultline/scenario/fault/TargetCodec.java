package dev.faultline.scenario.fault;

import dev.faultline.fault.Target;
import dev.faultline.fault.Target.All;
import dev.faultline.fault.Target.Follower;
import dev.faultline.fault.Target.Group;
import dev.faultline.fault.Target.Leader;
import dev.faultline.fault.Target.Majority;
import dev.faultline.fault.Target.Minority;
import dev.faultline.fault.Target.Named;
import dev.faultline.fault.Target.RandomNodes;
import dev.faultline.fault.Target.RandomOf;
import dev.faultline.fault.Target.Reporter;
import dev.faultline.fault.Target.Spare;
import dev.faultline.network.Placement;
import dev.faultline.scenario.form.Codec;
import dev.faultline.scenario.form.Codecs;
import dev.faultline.scenario.form.EnumCodec;
import dev.faultline.scenario.form.ExtraNodeNames;
import dev.faultline.scenario.form.RecordCodec;
import dev.faultline.scenario.form.ScenarioNodes;
import dev.faultline.scenario.form.Schemas;
import dev.faultline.scenario.form.Value;
import dev.faultline.scenario.tree.Tree;
import dev.faultline.scenario.tree.Tree.Mapping;
import dev.faultline.scenario.tree.Tree.Scalar;
import dev.faultline.scenario.tree.Tree.Sequence;
import dev.faultline.values.About;
import dev.faultline.values.NodeId;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Optional;
import java.util.SequencedMap;
import java.util.stream.Stream;
import tools.jackson.databind.node.ObjectNode;

/**
 * Codec for a fault's target: {@code n3}, {@code [n1, n2]}, {@code leader}, {@code { random: 2 }},
 * a group name, or {@code { random: 1, of: participants }}. A tier, a region, a zone or a rack
 * means its servers.
 *
 * @param schema the name of the definition in the JSON Schema
 */
record TargetCodec(Codecs codecs, List<Placement.Site> sites, String schema)
    implements Codec<Target> {
  /** The limit of {@code random} for a group whose size changes during a run. */
  private static final int MAX_MEMBERS = 10_000;

  static TargetCodec servers(Codecs codecs) {
    return servers(codecs, codecs.roster().familyNames());
  }

  /** Like {@link #servers}, but without the names that a family adds. */
  static TargetCodec hosts(Codecs codecs) {
    return servers(codecs, ExtraNodeNames.NONE);
  }

  private static TargetCodec servers(Codecs codecs, ExtraNodeNames familyNames) {
    ScenarioNodes all = codecs.roster();
    return new TargetCodec(
        codecs.with(
            new ScenarioNodes(all.servers(), List.of(), all.groups())
                .with(familyNames)
                .withTiers(all.tierNames())),
        all.sites(),
        "ServerTarget");
  }

  static TargetCodec nodes(Codecs codecs) {
    ScenarioNodes all = codecs.roster();
    return new TargetCodec(
        codecs.with(
            new ScenarioNodes(all.servers(), all.clients(), all.groups())
                .with(all.familyNames())
                .withTiers(all.tierNames())),
        all.sites(),
        "Target");
  }

  /** The keys of a target that is drawn at random from the running nodes. */
  private record Drawn(
      @About("The number of running nodes to pick at random.") int random,
      @About("The group to pick from; all members if omitted.") Optional<String> of) {
    static Drawn of(Target target) {
      return switch (target) {
        case RandomOf(int count, String group) -> new Drawn(count, Optional.of(group));
        case RandomNodes(int count) -> new Drawn(count, Optional.empty());
        default -> throw new IllegalArgumentException("expected a random target, got " + target);
      };
    }

    Target target() {
      return of.<Target>map(group -> new RandomOf(random, group))
          .orElseGet(() -> new RandomNodes(random));
    }
  }

  @Override
  public String what() {
    return codecs.nodeRange().what() + ", a list of some, " + roles().what() + ", or { random: 2 }";
  }

  @Override
  public Target read(Value value) {
    return switch (value.tree()) {
      case Scalar scalar -> word(value, scalar.text());
      case Sequence sequence -> new Named(NodeListReader.distinct(value, this, codecs.nodeRange()));
      case Mapping mapping when sets().fits(value) -> sets().read(value);
      case Mapping mapping -> drawn(candidateCount(value)).read(value).target();
    };
  }

  private Target word(Value value, String word) {
    ScenarioNodes roster = codecs.roster();
    if (roles().words().containsKey(word)) {
      return roles().read(value);
    }
    for (Placement.Site site : sites) {
      if (site.name().equals(word)) {
        if (site.servers().isEmpty()) {
          throw value.error("there is no server in " + word);
        }
        return new Named(site.servers());
      }
    }
    if (roster.groupsAndClients().containsKey(word)) {
      return new Group(word);
    }
    boolean known =
        Stream.concat(roster.servers().stream(), roster.clients().stream())
            .anyMatch(node -> node.name().equals(word));
    if (known
        || roster.tier(value).isPresent()
        || word.contains("..")
        || roster.familyNames().find(word).isPresent()) {
      return new Named(codecs.nodes().read(value));
    }
    List<String> words =
        Stream.of(
                roles().words().keySet(),
                roster.groupsAndClients().keySet(),
                roster.tierNames().keySet(),
                roster.familyNames().words())
            .flatMap(Collection::stream)
            .toList();
    throw roster.unknownName(value, what(), words);
  }

  /** Returns whether a target names whole regions, zones or racks. */
  boolean namesSites(Value value) {
    return switch (value.tree()) {
      case Scalar word -> sites.stream().anyMatch(site -> site.name().equals(word.text()));
      case Sequence sequence -> value.items(this).stream().anyMatch(this::namesSites);
      case Mapping mapping -> value.get("of").filter(this::drawsFromSites).isPresent();
    };
  }

  private boolean drawsFromSites(Value of) {
    return of.tree() instanceof Scalar word
        ? sites.stream().anyMatch(site -> site.extent().plural().equals(word.text()))
        : namesSites(of);
  }

  private Codec<String> groupOrLevel() {
    Stream<String> levels = sites.stream().map(site -> site.extent().plural()).distinct();
    return EnumCodec.of(
        Stream.of(
                levels,
                codecs.roster().groupsAndClients().keySet().stream(),
                codecs.roster().familyNames().groups().stream(),
                codecs.roster().tierTargets().stream())
            .flatMap(names -> names)
            .toList());
  }

  /** Returns the number of nodes that the target can be drawn from. */
  private int candidateCount(Value value) {
    ScenarioNodes roster = codecs.roster();
    Optional<String> of =
        drawn(1).keys(value).read("of", sites.isEmpty() ? codecs.group() : groupOrLevel());
    if (of.filter(roster.familyNames()::isGroup).isPresent()) {
      return MAX_MEMBERS;
    }
    return of.flatMap(group -> Optional.ofNullable(roster.groupsAndClients().get(group)))
        .orElse(roster.servers())
        .size();
  }

  @Override
  public Tree write(Target value) {
    return switch (value) {
      case Named(List<NodeId> nodes) -> codecs.nodes().write(nodes);
      case RandomNodes drawn -> drawn(1).write(Drawn.of(drawn));
      case RandomOf drawn -> drawn(1).write(Drawn.of(drawn));
      case Target.RandomSets drawn -> sets().write(drawn);
      case Group(String name) -> Tree.text(name);
      case Leader leader -> roles().write(leader);
      case Follower follower -> roles().write(follower);
      case Majority majority -> roles().write(majority);
      case Minority minority -> roles().write(minority);
      case All all -> roles().write(all);
      case Reporter reporter -> roles().write(reporter);
      case Spare spare -> roles().write(spare);
    };
  }

  @Override
  public ObjectNode schema(Schemas schemas) {
    return schemas.named(
        schema,
        () ->
            schemas.anyOf(
                List.of(
                    codecs.nodes().schema(schemas),
                    roles().schema(schemas),
                    drawn(Integer.MAX_VALUE).schema(schemas),
                    sets().schema(schemas))));
  }

  private RandomNodeSetsCodec sets() {
    return new RandomNodeSetsCodec(codecs, sites);
  }

  private static EnumCodec<Target> roles() {
    SequencedMap<String, Target> words = new LinkedHashMap<>();
    words.put("leader", new Leader());
    words.put("follower", new Follower());
    words.put("majority", new Majority());
    words.put("minority", new Minority());
    words.put("all", new All());
    words.put("reporter", new Reporter());
    words.put("spare", new Spare());
    return new EnumCodec<>(words);
  }

  private RecordCodec<Drawn> drawn(int max) {
    return codecs
        .record(Drawn.class)
        .with("random", Codecs.count(1, max))
        .with("of", codecs.group());
  }
}
