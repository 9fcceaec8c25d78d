package dev.faultline.family.services.importer;

import dev.faultline.family.services.importer.MappingBuilder.Item;
import dev.faultline.family.services.importer.PrometheusRuleTranslator.Monitoring;
import dev.faultline.family.services.importer.PrometheusRuleTranslator.Objective;
import dev.faultline.family.services.importer.accounting.Omission;
import dev.faultline.protocols.services.config.ImportedSection;
import dev.faultline.scenario.tree.EntryLayout.Style;
import dev.faultline.scenario.tree.Tree;
import dev.faultline.values.NumberFormats;
import dev.faultline.values.Rounding;
import java.math.BigDecimal;
import java.math.MathContext;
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

  private static final Objective GUESSED_OBJECTIVE = new Objective("99%", "guess: your objective");

  /** Returns a scenario that loses a zone. */
  Tree.Mapping document(String lostZone) {
    RequiredClusterSize cluster = RequiredClusterSize.of(services);
    Optional<Objective> objective = monitoring.flatMap(Monitoring::availability);
    MappingBuilder document = new MappingBuilder();
    remarks.forEach(document::commentLine);
    document
        .put("about", "An imported system loses a zone.")
        .put("duration", "3m")
        .block(
            "system",
            new MappingBuilder()
                .put("protocol", "services")
                .put("nodes", cluster.hosts())
                .comment("guess: capacity for all pods, even without one zone")
                .block("config", config(cluster)));
    objective.ifPresent(given ->
        document
            .put("slo", Tree.mapping("availability", Tree.text(given.share())))
            .comment(given.origin()));
    MappingBuilder network =
        new MappingBuilder()
            .put("zones", MappingBuilder.texts(cluster.zoneNames()))
            .comment("guess: the zones of the cluster")
            .putAll(traffic.network());
    document
        .block("network", network)
        .block("workload", workload())
        .list("faults", Style.BLOCK, List.of(crash(lostZone)))
        .comment("an example: the zone with the most pods that get requests loses power")
        .list("checks", Style.BLOCK, checks(objective.orElse(GUESSED_OBJECTIVE)));
    if (!omissions.isEmpty()) {
      document.block(ImportedSection.KEY, imported());
    }
    leftOut.forEach(line -> document.commentLine("left out: " + line));
    return document.build();
  }

  private MappingBuilder config(RequiredClusterSize cluster) {
    MappingBuilder host =
        new MappingBuilder()
            .put("hostCpu", cluster.hostCpu())
            .put("hostMemory", cluster.hostGibibytes() + "Gi");
    MappingBuilder config =
        new MappingBuilder()
            .put("cluster", host.build())
            .comment("guess: at least twice the largest pod")
            .block("ingress", ingress());
    router.writeRoutesTo(config);
    MappingBuilder byName = new MappingBuilder();
    services.forEach(service -> byName.block(service.name, service.settings));
    config.block("services", byName);
    monitoring.ifPresent(given -> config.block("monitoring", given.settings()));
    return config;
  }

  private MappingBuilder ingress() {
    MappingBuilder routes = new MappingBuilder();
    double total = traffic.routes().values().stream().mapToDouble(Double::doubleValue).sum();
    double sum = 0;
    long written = 0;
    for (Map.Entry<String, Double> route : traffic.routes().entrySet()) {
      sum += route.getValue();
      long share = Math.round(sum / total * WHOLE) - written;
      written += share;
      routes.put(
          route.getKey(), BigDecimal.valueOf(share, 4).stripTrailingZeros().toPlainString() + "%");
    }
    MappingBuilder ingress =
        new MappingBuilder().block("routes", routes).comment(traffic.routesComment());
    if (!router.entries().isEmpty() && !router.hasIngressProxy()) {
      ingress.put("via", "kube-proxy").comment("a Service of the type LoadBalancer or NodePort");
    }
    traffic.edges().writeTo(ingress);
    return ingress;
  }

  private MappingBuilder workload() {
    return new MappingBuilder()
        .put("clients", 2)
        .comment("guess: the number of ingress proxies")
        .put("rate", rounded(traffic.requestsPerSecond()) + "/s")
        .comment(traffic.rateComment())
        .put("timeout", "15s")
        .comment("guess: how long a user waits");
  }

  private static Item crash(String zone) {
    Tree target = Tree.mapping("target", Tree.text(zone));
    return new Item(
        new MappingBuilder().put("at", "30s").put("for", "90s").put("crash", target).build(), "");
  }

  private static List<Item> checks(Objective objective) {
    Tree bound = Tree.mapping("atLeast", Tree.text(objective.share()));
    return List.of(
        new Item(Tree.text("services"), ""),
        new Item(Tree.mapping("availability", bound), objective.origin()));
  }

  private MappingBuilder imported() {
    List<Item> items =
        omissions.stream()
            .map(each -> new Item(Tree.text(MappingBuilder.printable(each.item())), each.remark()))
            .toList();
    return new MappingBuilder()
        .list("leftOut", Style.QUOTED_BLOCK, items)
        .comment("each run names these; delete those that you have modelled or ruled out");
  }

  static String rounded(double value) {
    return BigDecimal.valueOf(value).round(new MathContext(3)).stripTrailingZeros().toPlainString();
  }

  /** Formats a fraction with three significant digits: {@code 12.5%}. */
  static String share(double fraction) {
    return NumberFormats.compact(NumberFormats.percent(fraction, Rounding.significant(3)));
  }
}
