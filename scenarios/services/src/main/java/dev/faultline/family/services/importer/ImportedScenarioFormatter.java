package dev.faultline.family.services.importer;

import dev.faultline.family.services.importer.PrometheusRuleTranslator.Monitoring;
import dev.faultline.family.services.importer.accounting.Omission;
import dev.faultline.protocols.services.config.ImportedSection;
import dev.faultline.values.NumberFormats;
import dev.faultline.values.Rounding;
import java.math.BigDecimal;
import java.math.MathContext;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * Lays out an imported scenario.
 *
 * @param remarks the comments before the scenario
 * @param omissions the entries of the section {@code imported}
 * @param leftOut the comments after it
 */
record ImportedScenarioFormatter(
    List<ImportedServiceDraft> services,
    IngressTraffic traffic,
    TrafficRouter router,
    Optional<Monitoring> monitoring,
    List<String> remarks,
    List<Omission> omissions,
    List<String> leftOut) {

  /** Shares are written in millionths, so that they add up to exactly 100%. */
  private static final long WHOLE = 1_000_000;

  /** Returns the lines of a scenario that loses a zone. */
  List<String> lines(String lostZone) {
    RequiredClusterSize cluster = RequiredClusterSize.of(services);
    List<String> lines = new ArrayList<>();
    remarks.forEach(remark -> lines.add(ImportedServiceDraft.comment(remark)));
    lines.addAll(
        List.of(
            "about: An imported system loses a zone.",
            "duration: 3m",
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
    if (!router.entries().isEmpty() && !router.hasIngressProxy()) {
      lines.add("      via: kube-proxy # a Service of the type LoadBalancer or NodePort");
    }
    traffic.settings().forEach(line -> lines.add("      " + line));
    router.routeLines().forEach(line -> lines.add("    " + line));
    lines.add("    services:");
    for (ImportedServiceDraft service : services) {
      lines.add(heading(service));
      service.lines.forEach(line -> lines.add("        " + line));
    }
    if (monitoring.isPresent()) {
      lines.add("    monitoring:");
      monitoring.get().lines().forEach(line -> lines.add("      " + line));
    }
    monitoring
        .flatMap(Monitoring::availability)
        .ifPresent(objective ->
            lines.add("slo: { availability: " + objective.share() + " } # " + objective.origin()));
    lines.add("network:");
    lines.add("  zones: " + cluster.zoneNames() + " # guess: the zones of the cluster");
    traffic.network().forEach(line -> lines.add("  " + line));
    lines.addAll(
        List.of(
            "workload:",
            "  clients: 2 # guess: the number of ingress proxies",
            "  rate: " + rounded(traffic.requestsPerSecond()) + "/s # " + traffic.rateComment(),
            "  timeout: 15s # guess: how long a user waits",
            "faults: # an example: the zone with the most pods that get requests loses power",
            "  - { at: 30s, for: 90s, crash: { target: " + lostZone + " } }",
            "checks:",
            "  - services",
            monitoring
                .flatMap(Monitoring::availability)
                .map(objective ->
                    "  - { availability: { atLeast: "
                        + objective.share()
                        + " } } # "
                        + objective.origin())
                .orElse("  - { availability: { atLeast: 99% } } # guess: your objective")));
    if (!omissions.isEmpty()) {
      lines.add(ImportedSection.KEY + ":");
      lines.add(
          "  leftOut: # each run names these; delete those that you have modelled or ruled out");
    }
    for (Omission omission : omissions) {
      lines.add(
          "    - "
              + ImportedServiceDraft.quoted(omission.item())
              + (omission.remark().isEmpty()
                  ? ""
                  : " " + ImportedServiceDraft.comment(omission.remark())));
    }
    leftOut.forEach(line -> lines.add(ImportedServiceDraft.comment("left out: " + line)));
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
