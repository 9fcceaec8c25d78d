package dev.faultline.family.services.importer;

import dev.faultline.family.services.importer.traces.SpanAccounting;
import dev.faultline.protocols.services.config.ServicesConfig;
import dev.faultline.values.AbbreviatedLists;
import dev.faultline.values.NumberFormats;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * How much of the application the requests reach. A fault on an unreached service costs nothing in
 * a run, so an incomplete graph makes results too optimistic.
 *
 * @param services the running workloads of the application, without telemetry and load generators
 * @param isTraced whether the calls come from traces
 * @param lost the traced services that the scenario does not have
 * @param orphanShare the share of the spans that are left out for want of a parent
 */
record GraphCoverage(
    List<ImportedServiceDraft> services, boolean isTraced, List<String> lost, double orphanShare) {

  private static final int MAX_NAMES = 8;

  static GraphCoverage of(List<ImportedServiceDraft> all, Optional<SpanAccounting> spans) {
    return new GraphCoverage(
        all.stream().filter(ImportedServiceDraft::servesUsers).toList(),
        spans.isPresent(),
        spans.stream()
            .flatMap(given -> given.lostServices().stream())
            .limit(ServicesConfig.MAX_SERVICES)
            .filter(traced ->
                all.stream().noneMatch(service -> TracedServiceMatcher.matches(traced, service)))
            .toList(),
        spans.map(SpanAccounting::orphanShare).orElse(0.0));
  }

  private int total() {
    return services.size() + lost.size();
  }

  private List<String> unreached() {
    return Stream.concat(
            services.stream().filter(service -> !service.isReached).map(service -> service.name),
            lost.stream())
        .toList();
  }

  /** Returns {@code 11 of 12 services get requests}, and names the others. */
  String summary() {
    List<String> unreached = unreached();
    return (total() - unreached.size())
        + " of "
        + NumberFormats.count(total(), "service")
        + NumberFormats.plural(total() - unreached.size(), " gets", " get")
        + " requests"
        + (unreached.isEmpty() ? "" : "; unreached: " + names(unreached));
  }

  /** Returns what is missing and how to add it, if much of the graph is probably missing. */
  Optional<String> warning() {
    String advice =
        isTraced
            ? "To complete it, import traces that cover them, or add the calls under 'endpoints'"
            : "Addresses in code, images or Secrets cannot be read. To complete it, import with --traces FILE, or add the calls under 'endpoints'";
    return gap().map(gap -> "the call graph is incomplete: " + gap + ". " + advice);
  }

  private Optional<String> gap() {
    List<String> unreached = unreached();
    String idle =
        unreached.size()
            + " of "
            + total()
            + NumberFormats.plural(unreached.size(), " services gets", " services get")
            + " no requests, so a fault there costs nothing ("
            + names(unreached)
            + ")";
    if (!unreached.isEmpty() && 2 * unreached.size() >= total()) {
      return Optional.of(idle);
    }
    if (isTraced) {
      return 2 * orphanShare < 1
          ? Optional.empty()
          : Optional.of(
              ImportedScenarioFormatter.share(orphanShare)
                  + " of the spans are left out, because a span above them is missing or has no times");
    }
    List<ImportedServiceDraft> deadEnds =
        services.stream().filter(service -> service.isEntry && service.calls.isEmpty()).toList();
    List<String> deadEndNames = deadEnds.stream().map(service -> service.name).toList();
    if (!unreached.isEmpty() && !deadEnds.isEmpty()) {
      return Optional.of(idle + ", and no calls are known of " + names(deadEndNames));
    }
    List<String> withSecrets =
        services.stream()
            .filter(service -> service.isReached && service.hasSecretAddress)
            .map(service -> service.name)
            .toList();
    if (!unreached.isEmpty() && !withSecrets.isEmpty()) {
      return Optional.of(idle + ", and Secrets hold addresses for " + names(withSecrets));
    }
    return deadEnds.stream().filter(service -> !service.isExposed).count() > 1
        ? Optional.of(
            "no workload names another, so requests enter at each of these and make no call: "
                + names(deadEndNames))
        : Optional.empty();
  }

  /** Lists the first few names, and counts the rest. */
  static String names(List<String> services) {
    return AbbreviatedLists.inLine(services, MAX_NAMES, name -> name);
  }
}
