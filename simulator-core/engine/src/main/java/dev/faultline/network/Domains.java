package dev.faultline.network;

import dev.faultline.network.Domain.Extent;
import dev.faultline.values.NodeId;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The hierarchy of failure domains in a network: regions, zones and racks. Any level may be left
 * out. A domain's parent is the domain one level up that lists it, or that lists one of its nodes.
 */
public final class Domains {
  public static final Domains NONE = new Domains(List.of(), List.of(), List.of());

  /** The name of the root, which contains the domains of the widest level. */
  static final String ROOT = "";

  private final List<Domain> regions;
  private final List<Domain> zones;
  private final List<Domain> racks;
  private final Map<String, Extent> extents = new HashMap<>();
  private final Map<String, String> parents = new HashMap<>();
  private final Map<String, List<String>> parts = new HashMap<>();

  /** Maps each node to the narrowest domain that lists it. */
  private final Map<NodeId, String> declaredDomains = new HashMap<>();

  /**
   * Builds the hierarchy from the declared domains of each level.
   *
   * @throws IllegalArgumentException if a node or domain has two parents, or a domain has none
   */
  public Domains(List<Domain> regions, List<Domain> zones, List<Domain> racks) {
    this.regions = List.copyOf(regions);
    this.zones = List.copyOf(zones);
    this.racks = List.copyOf(racks);
    List<String> below = List.of();
    for (Extent extent : extents().reversed()) {
      for (Domain domain : of(extent)) {
        add(domain, extent, below);
      }
      List<String> level = of(extent).stream().map(Domain::name).toList();
      nest(below, level);
      below = level;
    }
    nest(below, List.of(ROOT));
  }

  private void add(Domain domain, Extent extent, List<String> below) {
    String name = domain.name();
    Extent taken = extents.put(name, extent);
    if (taken != null) {
      throw invalid(name, "a " + taken.word() + " already has this name");
    }
    for (String part : domain.parts()) {
      if (!below.contains(part)) {
        throw invalid(
            name, "it lists '" + part + "', which is not a failure domain of the next lower level");
      }
      claim(name, part, part);
    }
    for (NodeId node : domain.nodes()) {
      claim(name, declaredDomains.computeIfAbsent(node, absent -> name), node.name());
    }
  }

  /** Makes domain {@code name} the parent of the outermost known ancestor of a member it lists. */
  private void claim(String name, String declaredDomain, String named) {
    List<String> around = path(declaredDomain);
    String widest = around.getFirst();
    if (extent(widest) != extent(name)) {
      parents.put(widest, name);
    } else if (!widest.equals(name)) {
      String with =
          around.size() == 1 || around.get(1).equals(named) ? "" : ", with all of " + around.get(1);
      throw invalid(
          name, named + " is in the " + extent(name).word() + " " + widest + " already" + with);
    }
  }

  private void nest(List<String> inner, List<String> outer) {
    for (String name : inner) {
      if (outer.size() > 1 && !parents.containsKey(name)) {
        throw invalid(
            name,
            "it is in no "
                + extent(outer.getFirst()).word()
                + "; list it in one, as in "
                + outer.getFirst()
                + ": ["
                + name
                + "]");
      }
      String parent = parents.computeIfAbsent(name, orphan -> outer.getFirst());
      parts.computeIfAbsent(parent, first -> new ArrayList<>()).add(name);
    }
  }

  private IllegalArgumentException invalid(String name, String why) {
    return new IllegalArgumentException(extent(name).plural() + "." + name + ": " + why);
  }

  /** Returns the levels (region, zone, rack) at which domains are declared, the widest first. */
  public List<Extent> extents() {
    return Stream.of(Extent.values()).filter(extent -> !of(extent).isEmpty()).toList();
  }

  public boolean isEmpty() {
    return extents.isEmpty();
  }

  /** Returns the domains of one level, as declared. */
  public List<Domain> of(Extent extent) {
    return switch (extent) {
      case REGION -> regions;
      case ZONE -> zones;
      case RACK -> racks;
    };
  }

  /** Returns a copy in which nodes are renamed, or removed if they map to empty. */
  public Domains renamed(Function<NodeId, Optional<NodeId>> names) {
    if (declaredDomains.keySet().stream()
        .allMatch(node -> names.apply(node).equals(Optional.of(node)))) {
      return this;
    }
    return new Domains(renamed(regions, names), renamed(zones, names), renamed(racks, names));
  }

  private List<Domain> renamed(List<Domain> level, Function<NodeId, Optional<NodeId>> names) {
    List<Domain> renamed = new ArrayList<>();
    for (Domain domain : level) {
      List<NodeId> nodes = domain.nodes().stream().map(names).flatMap(Optional::stream).toList();
      renamed.add(new Domain(domain.name(), nodes, parts(domain.name())));
    }
    return renamed;
  }

  Extent extent(String name) {
    return Objects.requireNonNull(extents.get(name));
  }

  /** Returns the narrowest domain that lists a node; {@link #ROOT} if none does. */
  String declaredDomain(NodeId node) {
    return declaredDomains.getOrDefault(node, ROOT);
  }

  /** Returns the direct children of a domain, in order. */
  List<String> parts(String name) {
    return parts.getOrDefault(name, List.of());
  }

  /** Returns a domain and its ancestors, the widest first. */
  List<String> path(String name) {
    List<String> path = new ArrayList<>();
    for (String at = name; !at.equals(ROOT); at = parents.getOrDefault(at, ROOT)) {
      path.addFirst(at);
    }
    return path;
  }

  @Override
  public boolean equals(@Nullable Object other) {
    return other instanceof Domains that
        && regions.equals(that.regions)
        && zones.equals(that.zones)
        && racks.equals(that.racks);
  }

  @Override
  public int hashCode() {
    return Objects.hash(regions, zones, racks);
  }
}
