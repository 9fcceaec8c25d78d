package dev.faultline.output.terminal;

import dev.faultline.execution.CompletedRun;
import dev.faultline.network.Geography;
import dev.faultline.reports.DistributionFormatter;
import dev.faultline.scenario.NetworkSection;
import dev.faultline.scenario.ShadowedLinks;
import dev.faultline.scenario.SystemSection;
import dev.faultline.values.NodeId;
import dev.faultline.values.NumberFormats;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Describes the system and the network of runs, for a chart that is read without its scenario. */
public final class ConditionsFormatter {
  /** The nodes of more tiers than this are only counted. */
  private static final int MAX_TIERS = 4;

  private ConditionsFormatter() {}

  /** Describes the systems, and then the networks. */
  public static String of(List<CompletedRun> runs) {
    return byRun(runs, run -> system(run.scenario().system()))
        + " · "
        + byRun(
            runs,
            run ->
                String.join(
                    ", ",
                    Stream.concat(
                            Stream.of(network(run.scenario().network())),
                            NetworkLossFormatter.of(run).stream())
                        .toList()));
  }

  /** States a common value once, and other values after the numbers of their runs in the legend. */
  private static String byRun(List<CompletedRun> runs, Function<CompletedRun, String> value) {
    Map<String, List<String>> numbers = new LinkedHashMap<>();
    for (int i = 0; i < runs.size(); i++) {
      numbers
          .computeIfAbsent(value.apply(runs.get(i)), any -> new ArrayList<>())
          .add(Integer.toString(i + 1));
    }
    return numbers.entrySet().stream()
        .map(each ->
            (numbers.size() == 1 ? "" : String.join(", ", each.getValue()) + ": ") + each.getKey())
        .collect(Collectors.joining("; "));
  }

  private static String system(SystemSection system) {
    Collection<List<NodeId>> tiers =
        system.nodes().stream()
            .collect(
                Collectors.groupingBy(
                    node -> node.name().charAt(0), LinkedHashMap::new, Collectors.toList()))
            .values();
    return system.protocol()
        + system.flaw().map(" with flaw "::concat).orElse("")
        + ", "
        + NumberFormats.count(system.nodes().size(), "node")
        + (tiers.size() == 1 || tiers.size() > MAX_TIERS
            ? ""
            : tiers.stream()
                .map(ConditionsFormatter::range)
                .collect(Collectors.joining(", ", " (", ")")));
  }

  private static String range(List<NodeId> tier) {
    return tier.getFirst().name() + (tier.size() == 1 ? "" : "–" + tier.getLast().name());
  }

  /** Describes what a network loses or corrupts; empty if nothing. */
  public static Optional<String> loss(NetworkSection network) {
    return NetworkLossFormatter.of(network, Optional.empty()).stream().findFirst();
  }

  /** Describes the latency of a network. */
  public static String network(NetworkSection network) {
    boolean hasOtherLinks =
        new ShadowedLinks(network.links())
            .effective().stream().anyMatch(link -> link.latency().isPresent());
    List<String> added = new ArrayList<>();
    if (!network.matrix().isEmpty()) {
      Duration longest =
          Collections.max(network.matrix().stream().map(Geography.RoundTrip::time).toList());
      added.add(
          "round trips of up to "
              + time(longest)
              + " between "
              + NumberFormats.count(network.regions().size(), "region"));
    }
    network
        .zoneRoundTrip()
        .ifPresent(time -> added.add("round trips of " + time(time) + " between zones"));
    if (!network.delays().isEmpty()) {
      added.add("delays of some messages");
    }
    return "one-way latency "
        + DistributionFormatter.of(network.latency())
        + (added.isEmpty() ? "" : " plus " + String.join(" and ", added))
        + (hasOtherLinks ? ", different on some links" : "");
  }

  private static String time(Duration duration) {
    return NumberFormats.scaledDuration(duration.toNanos());
  }
}
