package dev.faultline.family.services.importer;

import dev.faultline.values.NumberFormats;
import dev.faultline.values.Rounding;
import java.math.BigDecimal;
import java.math.MathContext;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;

/** Lays out an imported scenario. */
final class ImportedScenarioFormatter {

  /** Shares are written in millionths, so that they add up to exactly 100%. */
  private static final long WHOLE = 1_000_000;

  private ImportedScenarioFormatter() {}

  static List<String> lines(
      List<ImportedServiceDraft> services, IngressTraffic traffic, List<String> remarks) {
    RequiredClusterSize cluster = RequiredClusterSize.of(services);
    List<String> lines = new ArrayList<>();
    lines.add("# Written by faultline import. Replace each guess before you trust a result.");
    lines.add(
        ImportedServiceDraft.comment(
            "guess: threads, startup times, and the timeouts, retries and pools of calls are the defaults"));
    remarks.forEach(remark -> lines.add(ImportedServiceDraft.comment(remark)));
    lines.addAll(
        List.of(
            "name: imported",
            "about: An imported system without faults.",
            "duration: 2m",
            "system:",
            "  protocol: services",
            "  nodes: "
                + cluster.hosts()
                + " # guess: capacity for all pods, even without one zone",
            "  config:",
            "    cluster: { hostCpu: "
                + cluster.hostCpu()
                + ", hostMemory: "
                + cluster.hostGibibytes()
                + "Gi } # guess: at least twice the largest pod",
            "    ingress:",
            "      routes: # " + traffic.routesComment()));
    double total = traffic.routes().values().stream().mapToDouble(Double::doubleValue).sum();
    double sum = 0;
    long written = 0;
    for (Map.Entry<String, Double> route : traffic.routes().entrySet()) {
      sum += route.getValue();
      long share = Math.round(sum / total * WHOLE) - written;
      written += share;
      lines.add(
          "        "
              + route.getKey()
              + ": "
              + BigDecimal.valueOf(share, 4).stripTrailingZeros().toPlainString()
              + "%");
    }
    traffic.edges().ifPresent(line -> lines.add("      " + line));
    lines.add("    services:");
    for (ImportedServiceDraft service : services) {
      lines.add(heading(service));
      service.lines.forEach(line -> lines.add("        " + line));
    }
    lines.add("network:");
    lines.add("  zones: " + cluster.zoneNames() + " # guess: the zones of the cluster");
    traffic.latency().ifPresent(line -> lines.add("  " + line));
    lines.addAll(
        List.of(
            "workload:",
            "  clients: 2 # guess: the number of ingress proxies",
            "  rate: " + rounded(traffic.requestsPerSecond()) + "/s # " + traffic.rateComment(),
            "  timeout: 15s # guess: how long a user waits",
            "# To see what the loss of a zone does:",
            "# faults:",
            "#   - { at: 30s, crash: { target: zone-a } }",
            "checks:",
            "  - services",
            "  - { availability: { atLeast: 99% } } # guess: your objective"));
    return lines;
  }

  static String heading(ImportedServiceDraft service) {
    return "      " + service.name + ":";
  }

  static String rounded(double value) {
    return BigDecimal.valueOf(value).round(new MathContext(3)).stripTrailingZeros().toPlainString();
  }

  /** Formats a fraction with three significant digits: {@code 12.5%}. */
  static String share(double fraction) {
    return NumberFormats.compact(NumberFormats.percent(fraction, Rounding.significant(3)));
  }
}
