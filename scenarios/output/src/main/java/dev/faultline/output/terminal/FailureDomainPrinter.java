package dev.faultline.output.terminal;

import dev.faultline.execution.CompletedRun;
import dev.faultline.network.Placement;
import dev.faultline.scenario.Scenario;
import dev.faultline.scenario.form.ScenarioNodes;
import dev.faultline.values.AbbreviatedLists;
import dev.faultline.values.NodeId;
import dev.faultline.values.NumberFormats;
import dev.faultline.workload.WorkloadSettings;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;

/** Lists the nodes of each region, zone or rack that the faults of a run name. */
final class FailureDomainPrinter {
  private static final int SHOWN = 6;

  private FailureDomainPrinter() {}

  static List<String> of(CompletedRun run) {
    Set<String> domains =
        run.result().faults().stream()
            .flatMap(fault -> fault.extent().domains().stream())
            .collect(Collectors.toSet());
    List<Placement.Site> named =
        sites(run.scenario()).stream().filter(site -> domains.contains(site.name())).toList();
    return AbbreviatedLists.lines(named, SHOWN, FailureDomainPrinter::line);
  }

  private static List<Placement.Site> sites(Scenario scenario) {
    int clients = scenario.workload().map(WorkloadSettings::clients).orElse(0);
    return new Placement(
            scenario.network().geography().domains(),
            scenario.system().servers(),
            ScenarioNodes.numbered("c", clients))
        .sites();
  }

  private static String line(Placement.Site site) {
    return site.name()
        + ": "
        + ScenarioNodes.tiers(site.nodes()).stream()
            .map(FailureDomainPrinter::names)
            .collect(Collectors.joining(" · "));
  }

  private static String names(List<NodeId> tier) {
    return tier.size() <= SHOWN
        ? tier.stream().map(NodeId::name).collect(Collectors.joining(" "))
        : tier.get(0)
            + " "
            + tier.get(1)
            + " and "
            + NumberFormats.count(tier.size() - 2)
            + " more";
  }
}
