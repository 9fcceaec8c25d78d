package dev.faultline.fault;

import dev.faultline.network.Placement.Site;
import dev.faultline.trace.CodeProfile;
import dev.faultline.values.NodeId;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.function.Function;
import java.util.function.LongFunction;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/** Builds short labels of faults for charts and summaries. */
public final class FaultLabels {
  private static final int MAX_UNABBREVIATED = 5;
  private static final Pattern NUMBERED = Pattern.compile("([a-z]+)([1-9][0-9]{0,8})");

  private FaultLabels() {}

  /** Returns the phrase that names a fault in a sentence, with a format for its start. */
  public static String phrase(FaultSpan fault, LongFunction<String> time) {
    return "the " + fault.kind().word() + " fault at " + time.apply(fault.from());
  }

  /** Returns a label, including the kind, for a fault whose target is not yet resolved. */
  static String label(Effect effect) {
    String label = effect.label(effect.aim().map(FaultLabels::describe).orElse(""));
    return effect instanceof Effect.Partition ? effect.kind().word() + " " + label : label;
  }

  static String describe(Target target) {
    return switch (target) {
      case Target.Named(List<NodeId> nodes) -> names(nodes);
      case Target.RandomNodes(int count) -> count + " at random";
      case Target.RandomOf(int count, String group) -> count + " of " + group + " at random";
      case Target.RandomSets(int count, List<List<NodeId>> sets) ->
          count + " of " + sets.size() + " sets at random";
      case Target.Group(String name) -> name;
      case Target.Leader leader -> "leader";
      case Target.Reporter reporter -> "reporter";
      case Target.Follower follower -> "follower";
      case Target.Spare spare -> "spare";
      case Target.Majority majority -> "majority";
      case Target.Minority minority -> "minority";
      case Target.All all -> "all";
    };
  }

  /** Labels a fault on these nodes, naming whole regions, zones or racks instead of their nodes. */
  static String label(Effect effect, List<NodeId> nodes, List<Site> sites) {
    Function<List<NodeId>, String> side = some -> bySite(some, sites, Site::nodes);
    return switch (effect) {
      case Effect.Partition(Cut.Groups(List<List<NodeId>> groups)) ->
          groups.stream().map(side).collect(Collectors.joining(" | "));
      // "isolate eu" would wrongly suggest that its servers still reach each other.
      case Effect.Partition(Cut.Isolate each) -> effect.label(names(nodes));
      default -> effect.label(bySite(nodes, sites, Site::servers));
    };
  }

  /** Returns the regions, zones or racks that the label of a fault on these nodes names. */
  static List<String> domains(Effect effect, List<NodeId> nodes, List<Site> sites) {
    return switch (effect) {
      case Effect.Partition(Cut.Groups(List<List<NodeId>> groups)) ->
          groups.stream().flatMap(side -> wholeSites(side, sites, Site::nodes).stream()).toList();
      case Effect.Partition(Cut cut)
          when !(cut instanceof Cut.Split || cut instanceof Cut.Bridge) ->
          List.of();
      default -> wholeSites(nodes, sites, Site::servers);
    };
  }

  private static String bySite(
      List<NodeId> nodes, List<Site> sites, Function<Site, List<NodeId>> members) {
    List<String> whole = wholeSites(nodes, sites, members);
    return whole.isEmpty() ? names(nodes) : String.join(" ", whole);
  }

  /** Returns the sites that consist of exactly these nodes, if they are fewer than the nodes. */
  private static List<String> wholeSites(
      List<NodeId> nodes, List<Site> sites, Function<Site, List<NodeId>> members) {
    if (sites.isEmpty()) {
      return List.of();
    }
    Set<NodeId> left = new HashSet<>(nodes);
    List<String> whole = new ArrayList<>();
    for (Site site : sites) {
      List<NodeId> its = members.apply(site);
      if (!its.isEmpty() && left.containsAll(its)) {
        its.forEach(left::remove);
        whole.add(site.name());
      }
    }
    return left.isEmpty() && whole.size() < nodes.size() ? whole : List.of();
  }

  /** Returns the end of the label of a fault on these nodes that a call has triggered. */
  static String at(CodeProfile.Visit call, List<NodeId> nodes) {
    return " "
        + call.site().briefly()
        + (nodes.equals(List.of(call.node())) ? "" : " of " + call.node());
  }

  /** Returns a label for a cut whose target has the given names. */
  static String label(Cut cut, String names) {
    return switch (cut) {
      case Cut.Groups(List<List<NodeId>> groups) ->
          groups.stream().map(FaultLabels::names).collect(Collectors.joining(" | "));
      case Cut.OneWay oneWay -> "cut " + links(oneWay);
      case Cut.Links links -> "cut " + links(links);
      case Cut.Bridge bridge -> "bridge over " + names;
      case Cut.Ring ring -> "ring";
      case Cut.Isolate isolate -> "isolate " + names;
      case Cut.Split split -> names + " | others";
    };
  }

  /** Describes the links that a one-way cut affects: {@code n1 → n2}. */
  public static String links(Cut.OneWay cut) {
    return arrow(cut.from(), cut.to());
  }

  /** Describes the links that a cut lists: {@code n1–n2, n1–n3}. */
  public static String links(Cut.Links cut) {
    return cut.links().stream()
        .map(link -> describe(link.a()) + "–" + describe(link.b()))
        .collect(Collectors.joining(", "));
  }

  /** Formats senders and receivers as {@code n1 → n2}; an empty list means all nodes. */
  static String arrow(List<NodeId> from, List<NodeId> to) {
    return arrow(LinkEnd.of(from), LinkEnd.of(to));
  }

  static String arrow(LinkEnd from, LinkEnd to) {
    return describe(from) + " → " + describe(to);
  }

  private static String describe(LinkEnd end) {
    return switch (end) {
      case LinkEnd.Listed(List<NodeId> nodes) -> nodes.isEmpty() ? "all" : names(nodes);
      case LinkEnd.Selected(Target target) -> describe(target);
    };
  }

  /** Joins node names, abbreviating long consecutive runs as in scenarios: {@code c1..c30}. */
  static String names(List<NodeId> nodes) {
    List<String> parts = new ArrayList<>();
    int from = 0;
    while (from < nodes.size()) {
      int to = from + 1;
      while (nodes.size() > MAX_UNABBREVIATED
          && to < nodes.size()
          && follows(nodes.get(to - 1).name(), nodes.get(to).name())) {
        to++;
      }
      if (to - from > MAX_UNABBREVIATED) {
        parts.add(nodes.get(from) + ".." + nodes.get(to - 1));
      } else {
        nodes.subList(from, to).forEach(node -> parts.add(node.name()));
      }
      from = to;
    }
    return String.join(" ", parts);
  }

  private static boolean follows(String name, String next) {
    Matcher one = NUMBERED.matcher(name);
    Matcher other = NUMBERED.matcher(next);
    return one.matches()
        && other.matches()
        && one.group(1).equals(other.group(1))
        && Integer.parseInt(one.group(2)) + 1 == Integer.parseInt(other.group(2));
  }
}
