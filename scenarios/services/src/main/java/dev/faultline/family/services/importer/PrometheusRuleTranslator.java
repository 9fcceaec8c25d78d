package dev.faultline.family.services.importer;

import dev.faultline.diagnostic.Diagnostic;
import dev.faultline.family.services.importer.accounting.Omission;
import dev.faultline.family.services.importer.traces.AsciiNames;
import dev.faultline.protocols.services.callgraph.CallGraph;
import dev.faultline.values.AbbreviatedLists;
import dev.faultline.values.Durations;
import java.math.BigDecimal;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/**
 * Translates the burn-rate and threshold alerts of PrometheusRules. Other alerts would need PromQL.
 */
final class PrometheusRuleTranslator {

  private static final int MAX_ALERTS = 100;
  private static final int MAX_NAMED_ALERTS = 3;
  private static final int MAX_NAME_LENGTH = 80;

  private static final String NO_SERVICE = "its labels name no single service that gets requests";
  private static final String TOO_MANY = "a scenario has at most " + MAX_ALERTS + " alerts";

  /** The longest window that pages in The Site Reliability Workbook. */
  private static final Duration LONGEST_PAGING_WINDOW = Duration.ofHours(6);

  private static final Pattern OF_INGRESS = Pattern.compile("(?i)ingress|gateway|traefik|haproxy");

  /** Without a label, another prefix is that of a product, such as {@code loki_request_}. */
  private static final Pattern OF_ANY_SERVICE =
      Pattern.compile("(?<!\\w)(?:http|grpc|request|sli_)\\w*+\\s*+[{\\[:]");

  /** Words for errors and objectives, a status of 5xx, a bucket of latency, or an error budget. */
  private static final Pattern OF_BAD_REQUESTS =
      Pattern.compile(
          "(?i)error|fail|burn|(?<![a-z])(?:sl[io]|sloth)(?![a-z])|5(?:\\.[.*+]|xx|\\[0-9|\\\\+d)"
              + "|\\ble\\s*+=|\\b1\\s*+-\\s*+0\\.9");

  /** The metrics of the cluster itself, which have errors and objectives of their own. */
  private static final Pattern OF_CLUSTER =
      Pattern.compile(
          "apiserver|(?<![a-z_])(?:node|kube|kubelet|container|etcd|coredns|prometheus|alertmanager)_");

  /** The gate without alerts, which an assumed objective must not lower. */
  private static final BigDecimal USUAL_OBJECTIVE = new BigDecimal("0.99");

  private final List<ImportedServiceDraft> services;
  private final List<ManifestField> recordings = new ArrayList<>();
  private final MappingBuilder alerts = new MappingBuilder();
  private final List<BurnRateExpression> conditionsOfUsers = new ArrayList<>();

  /** The alerts whose queries read less than a service, each with the labels that do so. */
  private final List<String> widened = new ArrayList<>();

  private boolean readsScrapes;

  /**
   * The imported alerts.
   *
   * @param settings the section {@code monitoring}
   * @param availability the first objective for the availability that users see
   */
  record Monitoring(MappingBuilder settings, Optional<Objective> availability) {}

  /** An objective as a percentage, and a comment on where it comes from. */
  record Objective(String share, String origin) {}

  private PrometheusRuleTranslator(List<ImportedServiceDraft> services) {
    this.services = services;
  }

  /**
   * Returns the alerts, and adds those that it cannot translate to {@code omissions}, with a
   * warning.
   */
  static Optional<Monitoring> translate(
      ManifestObjects objects,
      List<ImportedServiceDraft> services,
      List<Omission> omissions,
      List<Diagnostic> warnings) {
    PrometheusRuleTranslator translator = new PrometheusRuleTranslator(services);
    List<KubernetesManifest> ruleObjects = objects.ofKind("PrometheusRule");
    ruleObjects.forEach(object -> translator.recordings.addAll(rules(object, "record")));
    List<String> leftOut = new ArrayList<>();
    for (KubernetesManifest object : ruleObjects) {
      object.spec().use();
      objects.explain(object, "none of its alerts is imported");
      for (ManifestField rule : rules(object, "alert")) {
        translator
            .add(object, rule)
            .ifPresentOrElse(
                reason -> {
                  leftOut.add(rule.get("alert").freeText());
                  omissions.add(new Omission(object + ": the alert " + leftOut.getLast(), reason));
                },
                () -> objects.use(object));
      }
    }
    if (!leftOut.isEmpty()) {
      warnings.add(
          ImportDiagnostics.NOT_SIMULATED
              .of(
                  "alerts are not imported, so a run may page later than your monitoring, or never: "
                      + abbreviated(leftOut))
              .withRemedy("write those that matter in system.config.monitoring.alerts"));
    }
    if (!translator.widened.isEmpty()) {
      omissions.add(
          new Omission(
              "the labels by which alerts select or group", abbreviated(translator.widened)));
      warnings.add(
          ImportDiagnostics.NOT_SIMULATED.of(
              "imported alerts read all requests or pods of their service together, so they may fire at other times than yours, which select or group by labels: "
                  + abbreviated(translator.widened)));
    }
    return translator.alerts.isEmpty() ? Optional.empty() : Optional.of(translator.monitoring());
  }

  private static String abbreviated(List<String> names) {
    return AbbreviatedLists.inLine(names, MAX_NAMED_ALERTS, name -> name);
  }

  private static List<ManifestField> rules(KubernetesManifest object, String type) {
    return object.spec().get("groups").items().stream()
        .flatMap(group -> group.get("rules").items().stream())
        .filter(rule -> rule.get(type).isPresent())
        .toList();
  }

  private Monitoring monitoring() {
    MappingBuilder settings = new MappingBuilder();
    String origin = "guess: the default of the Prometheus Operator";
    if (readsScrapes) {
      settings.put("scrape_interval", "30s").comment(origin);
    }
    settings.put("evaluation_interval", "30s").comment(origin).block("alerts", alerts);
    return new Monitoring(settings, statedObjective().or(this::assumedObjective));
  }

  private Optional<Objective> statedObjective() {
    return conditionsOfUsers.stream()
        .flatMap(condition -> condition.statedObjective().stream())
        .findFirst()
        .map(share -> new Objective(percent(share), "the objective of the alerts"));
  }

  private Optional<Objective> assumedObjective() {
    return conditionsOfUsers.stream()
        .flatMap(condition -> condition.assumedObjective().stream())
        .filter(share -> share.compareTo(USUAL_OBJECTIVE) >= 0)
        .findFirst()
        .map(share ->
            new Objective(percent(share), "guess: from the alerts, if their burn rate is 14.4"));
  }

  /** Adds an alert for each pair of windows, or returns why the rule is left out. */
  private Optional<String> add(KubernetesManifest object, ManifestField rule) {
    String expression = rule.get("expr").freeText();
    List<BurnRateExpression> conditions = BurnRateExpression.parse(expression);
    String queries = expression + recordedQueries(expression, QueryLabels.of(expression).values());
    if (conditions.isEmpty()) {
      Optional<ThresholdExpression> threshold = ThresholdExpression.parse(expression, queries);
      return threshold.isPresent()
          ? addThreshold(object, rule, threshold.get(), queries)
          : Optional.of(
              "it is not a burn-rate alert, or one threshold on errors, latency, unavailable replicas or up");
    }
    if (!OF_BAD_REQUESTS.matcher(queries).find()) {
      return Optional.of("nothing shows that it measures failed or slow requests");
    }
    Optional<String> service = service(queries);
    if (service.isEmpty()) {
      return Optional.of(NO_SERVICE);
    }
    if (alerts.size() + conditions.size() > MAX_ALERTS) {
      return Optional.of(TOO_MANY);
    }
    Optional<String> latency = latency(queries);
    boolean isSeenByUsers =
        latency.isEmpty()
            && services.stream()
                .noneMatch(each -> each.name.equals(service.get()) && !each.isEntry);
    for (BurnRateExpression condition : conditions) {
      MappingBuilder settings =
          new MappingBuilder()
              .put("metric", latency.isPresent() ? "slow-ratio" : "error-ratio")
              .putText("slowerThan", latency)
              .put("service", service.get())
              .put("window", ManifestDurations.format(condition.window()))
              .put("shortWindow", ManifestDurations.format(condition.shortWindow()))
              .put("above", percent(condition.threshold()))
              .putNumber(
                  "burnRate", condition.factor().map(rate -> new BigDecimal(rate.toPlainString())));
      put(object, rule, Optional.of(condition.window()), settings);
    }
    noteIfWidened(rule, queries, service.get(), false);
    if (isSeenByUsers) {
      conditionsOfUsers.addAll(conditions);
    }
    return Optional.empty();
  }

  private Optional<String> addThreshold(
      KubernetesManifest object,
      ManifestField rule,
      ThresholdExpression condition,
      String queries) {
    // The ingress does not show pods, each service by itself, or the requests of other products.
    boolean needsService =
        condition.window().isEmpty()
            || (!OF_INGRESS.matcher(queries).find()
                && (QueryLabels.of(queries).groupsByService()
                    || !OF_ANY_SERVICE.matcher(queries).find()));
    Optional<String> service =
        service(queries).filter(name -> !needsService || !name.equals(CallGraph.INGRESS));
    if (service.isEmpty() || alerts.size() == MAX_ALERTS) {
      return Optional.of(service.isEmpty() ? NO_SERVICE : TOO_MANY);
    }
    MappingBuilder settings =
        new MappingBuilder()
            .put("metric", condition.metric())
            .putText("slowerThan", condition.slowerThan())
            .put("service", service.get())
            .putText("window", condition.window().map(ManifestDurations::format))
            .put("above", percent(condition.above()));
    put(object, rule, Optional.empty(), settings);
    readsScrapes |= !condition.metric().equals("unavailable-replicas");
    noteIfWidened(rule, queries, service.get(), condition.isPerSeries());
    return Optional.empty();
  }

  private void noteIfWidened(
      ManifestField rule, String queries, String service, boolean isPerSeries) {
    QueryLabels labels = QueryLabels.of(queries);
    List<String> dividing = new ArrayList<>(labels.withinService());
    if (service.equals(CallGraph.INGRESS)
        && services.stream().filter(each -> each.isEntry).count() > 1) {
      dividing.addAll(labels.ofBackends());
    }
    if (isPerSeries) {
      dividing.add("each series");
    }
    if (!dividing.isEmpty()) {
      widened.add(
          rule.get("alert").freeText()
              + dividing.stream().distinct().collect(Collectors.joining(", ", " (", ")")));
    }
  }

  /** Completes an alert; {@code burnWindow} is the long window of a burn-rate alert. */
  private void put(
      KubernetesManifest object,
      ManifestField rule,
      Optional<Duration> burnWindow,
      MappingBuilder settings) {
    for (String key : List.of("for", "keep_firing_for")) {
      settings.putText(key, rule.get(key).positiveDuration().map(ManifestDurations::format));
    }
    settings.put("severity", pages(rule, burnWindow.orElse(Duration.ZERO)) ? "page" : "ticket");
    String guess =
        burnWindow.isEmpty() && settings.has("slowerThan")
            ? "guess: a bucket ends at slowerThan, or else histogram_quantile can fire sooner or later; "
            : "";
    alerts.put(name(rule, burnWindow), settings.build()).comment(guess + "from " + object);
    readsScrapes |= burnWindow.isPresent();
  }

  private String name(ManifestField rule, Optional<Duration> burnWindow) {
    String given = AsciiNames.of(rule.get("alert").freeText()).replaceAll("[^A-Za-z0-9_]+", "_");
    String stem =
        (given.isEmpty() ? "alert" : given.substring(0, Math.min(given.length(), MAX_NAME_LENGTH)))
            + burnWindow.map(window -> "-" + ManifestDurations.format(window)).orElse("");
    // These could be taken for a number, a boolean or null.
    String name =
        stem.matches("(?i)[0-9_].*|true|false|null") && burnWindow.isEmpty()
            ? "alert-" + stem
            : stem;
    for (int number = 2; alerts.has(name); number++) {
      name = stem + "-" + number;
    }
    return name;
  }

  private static boolean pages(ManifestField rule, Duration window) {
    Map<String, String> labels = rule.get("labels").texts();
    String severity = labels.getOrDefault("sloth_severity", labels.getOrDefault("severity", ""));
    return severity.matches("(?i)page|critical")
        || (!severity.matches("(?i)ticket|warn(ing)?|info|none|low|minor")
            && window.compareTo(LONGEST_PAGING_WINDOW) <= 0);
  }

  /** An objective for latency counts the requests in one bucket of a histogram. */
  private static Optional<String> latency(String queries) {
    return QueryLabels.of(queries).valuesOf("le").stream()
        .filter(bound -> bound.matches("(?=.*[1-9])[0-9]{1,5}(\\.[0-9]{1,6})?"))
        .findFirst()
        .map(bound -> new BigDecimal(bound).movePointRight(queries.contains("millis") ? 6 : 9))
        .map(nanos -> Durations.format(nanos.longValue()));
  }

  private static String percent(BigDecimal share) {
    return share.movePointRight(2).stripTrailingZeros().toPlainString() + "%";
  }

  /** Generators record the ratios of all objectives under one name, with different labels. */
  private String recordedQueries(String expression, Map<String, String> selectors) {
    return recordings.stream()
        .filter(rule -> expression.contains(rule.get("record").freeText()))
        .filter(rule ->
            rule.get("labels").texts().entrySet().stream()
                .allMatch(label ->
                    selectors
                        .getOrDefault(label.getKey(), label.getValue())
                        .equals(label.getValue())))
        .map(rule -> rule.get("expr").freeText())
        .collect(Collectors.joining("\n", "\n", ""));
  }

  private Optional<String> service(String queries) {
    List<String> labels = QueryLabels.of(queries).services();
    for (String label : labels) {
      if (label.contains("|")) {
        continue;
      }
      // A job may have its namespace before the name, and a host after it.
      String name = label.replaceFirst(".*/", "").replaceFirst("\\..*", "");
      List<ImportedServiceDraft> named =
          services.stream()
              .filter(each ->
                  each.isReached && (each.name.equals(name) || each.hostNames.contains(name)))
              .toList();
      if (named.size() == 1) {
        return Optional.of(named.getFirst().name);
      }
    }
    boolean isOfUsers =
        labels.isEmpty() ? !OF_CLUSTER.matcher(queries).find() : OF_INGRESS.matcher(queries).find();
    return isOfUsers ? Optional.of(CallGraph.INGRESS) : Optional.empty();
  }
}
