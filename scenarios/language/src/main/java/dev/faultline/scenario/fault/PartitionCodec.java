package dev.faultline.scenario.fault;

import dev.faultline.fault.Cut;
import dev.faultline.fault.Cut.Bridge;
import dev.faultline.fault.Cut.Groups;
import dev.faultline.fault.Cut.Isolate;
import dev.faultline.fault.Cut.Link;
import dev.faultline.fault.Cut.Links;
import dev.faultline.fault.Cut.OneWay;
import dev.faultline.fault.Cut.Ring;
import dev.faultline.fault.Cut.Split;
import dev.faultline.fault.LinkEnd;
import dev.faultline.fault.Target;
import dev.faultline.scenario.form.Codec;
import dev.faultline.scenario.form.Codecs;
import dev.faultline.scenario.form.EnumCodec;
import dev.faultline.scenario.form.OneOfCodec;
import dev.faultline.scenario.form.ScenarioNodes;
import dev.faultline.scenario.form.Schemas;
import dev.faultline.scenario.form.Value;
import dev.faultline.scenario.tree.Tree;
import dev.faultline.scenario.tree.Tree.Mapping;
import dev.faultline.scenario.tree.Tree.Scalar;
import dev.faultline.scenario.tree.Tree.Sequence;
import dev.faultline.values.NodeId;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import tools.jackson.databind.node.ObjectNode;

/** Codec for a partition: node groups, {@code ring}, or a shape like {@code { isolate: n1 }}. */
final class PartitionCodec implements Codec<Cut> {
  private static final EnumCodec<String> RING = EnumCodec.of(List.of("ring"));

  private final Codecs codecs;
  private final NodeSetsCodec sides;
  private final TargetCodec target;
  private final OneOfCodec<Cut> shapes;

  PartitionCodec(Codecs codecs) {
    this.codecs = codecs;
    this.sides = new NodeSetsCodec(codecs);
    this.target = TargetCodec.nodes(codecs);
    this.shapes =
        OneOfCodec.<Cut>of(
                "groups such as [[n1, n2], [n3]], ring, { oneWay: … }, { links: … }, { bridge: … },"
                    + " { isolate: … } or { split: … }")
            .or(
                "oneWay",
                "An asymmetric partition: drops messages from the senders to the receivers, but not the reverse.",
                OneWay.class,
                codecs
                    .record(OneWayKeys.class)
                    .with("from", new LinkEndCodec(codecs))
                    .with("to", new LinkEndCodec(codecs))
                    .as(OneWayKeys::cut, OneWayKeys::of))
            .or(
                "links",
                "Cuts individual links in both directions.",
                Links.class,
                new LinksCodec(codecs))
            .or(
                "bridge",
                "One server stays connected to all; the others are split into two disconnected halves.",
                Bridge.class,
                new PartitionBridgeCodec(TargetCodec.servers(codecs)).as(Bridge::new, Bridge::over))
            .or(
                "isolate",
                "Cuts each target off from all other servers, and a standalone server, such as a cache, from clients too.",
                Isolate.class,
                target.as(Isolate::new, Isolate::target))
            .or(
                "split",
                "Puts the targets on one side and all other servers on the other. Clients lose only the standalone servers among the targets.",
                Split.class,
                target.as(Split::new, Split::target));
  }

  @Override
  public String what() {
    return shapes.what();
  }

  @Override
  public Cut read(Value value) {
    return switch (value.tree()) {
      case Scalar scalar when scalar.text().equals("ring") -> new Ring();
      case Scalar scalar -> throw value.expected(what());
      case Sequence sequence -> groups(value);
      case Mapping mapping -> shape(value);
    };
  }

  /**
   * Reads a partition such as {@code { isolate: eu }}. An isolated region, zone or rack stays
   * connected internally.
   */
  private Cut shape(Value value) {
    Cut cut = shapes.read(value);
    if (!(cut instanceof Isolate(Target isolated))) {
      return cut;
    }
    Value written = value.get("isolate").orElseThrow();
    if (!target.namesSites(written)) {
      return cut;
    }
    boolean several =
        isolated instanceof Target.RandomSets drawn
            ? drawn.count() > 1
            : written.tree() instanceof Sequence && written.items(target).size() > 1;
    if (several) {
      throw written.error(
          "expected one region, zone or rack; use 'split' to cut off several together, or groups such as [eu, us, asia] to separate them");
    }
    return new Split(isolated);
  }

  private Groups groups(Value value) {
    List<List<NodeId>> groups = afterClientFailover(value).orElseGet(() -> sides.read(value));
    return value.checked(() -> new Groups(groups));
  }

  /**
   * Reads groups that divide all servers of a system whose clients fail over. A site then does not
   * bring its clients, and the simulator puts them on the side of the control plane.
   */
  private Optional<List<List<NodeId>>> afterClientFailover(Value value) {
    ScenarioNodes roster = codecs.roster();
    if (!roster.clientsFailOver()) {
      return Optional.empty();
    }
    List<List<NodeId>> groups =
        new NodeSetsCodec(codecs.with(roster.withoutClientsOfSites())).read(value);
    Set<NodeId> named = groups.stream().flatMap(List::stream).collect(Collectors.toSet());
    return named.containsAll(roster.servers()) ? Optional.of(groups) : Optional.empty();
  }

  @Override
  public Tree write(Cut value) {
    return switch (value) {
      case Ring ring -> RING.write("ring");
      case Groups(List<List<NodeId>> groups) -> sides.write(groups);
      case OneWay oneWay -> shapes.write(oneWay);
      case Links links -> shapes.write(links);
      case Bridge bridge -> shapes.write(bridge);
      case Isolate isolate -> shapes.write(isolate);
      case Split split -> shapes.write(split);
    };
  }

  @Override
  public ObjectNode schema(Schemas schemas) {
    return schemas.anyOf(
        List.of(
            sides.schema(schemas).put("minItems", 2),
            RING.schema(schemas),
            shapes.schema(schemas)));
  }

  /** Codec for links as pairs of nodes: {@code [[n1, n2], [n1, n3]]}. */
  private record LinksCodec(Codecs codecs) implements Codec<Links> {
    @Override
    public String what() {
      return "links such as [[n1, n2], [n1, n3]]";
    }

    @Override
    public Links read(Value value) {
      List<Link> links = new ArrayList<>();

      for (Value link : value.items(this)) {
        List<LinkEnd> ends = link.items(this).stream().map(this::end).toList();

        // Two random choices, such as two followers, are different nodes.
        if (ends.stream().allMatch(LinkEnd.Listed.class::isInstance)) {
          NodeListReader.distinct(
              link, this, new LinkEndCodec(codecs).as(LinkEnd::listed, LinkEnd::of));
        }
        if (ends.size() != 2) {
          throw link.error("expected the two ends of a link, got " + ends.size());
        }
        links.add(new Link(ends.getFirst(), ends.getLast()));
      }
      if (links.isEmpty()) {
        throw value.expected(what());
      }
      return new Links(links);
    }

    private LinkEnd end(Value value) {
      LinkEnd end = new LinkEndCodec(codecs).read(value);
      if (!end.selection().map(Target::isOne).orElse(end.listed().size() == 1)) {
        throw value.expected("one node: its name, leader, follower, reporter or { random: 1 }");
      }
      return end;
    }

    @Override
    public Tree write(Links value) {

      return pairs()
          .write(value.links().stream().map(link -> List.of(link.a(), link.b())).toList());
    }

    @Override
    public ObjectNode schema(Schemas schemas) {
      return pairs().schema(schemas);
    }

    private Codec<List<List<LinkEnd>>> pairs() {
      return Codecs.list(Codecs.list(new LinkEndCodec(codecs), "the two ends of a link"), what());
    }
  }
}
