package dev.faultline.family.services.importer;

import static dev.faultline.family.services.importer.ImportDiagnostics.CALL_GRAPH;
import static dev.faultline.family.services.importer.ImportDiagnostics.TRACE_MISMATCH;

import dev.faultline.diagnostic.Diagnostic;
import dev.faultline.family.services.importer.KubernetesWorkloadImporter.Workloads;
import dev.faultline.family.services.importer.PrometheusRuleTranslator.Monitoring;
import dev.faultline.family.services.importer.accounting.ImportAccounting;
import dev.faultline.family.services.importer.accounting.InputLedger;
import dev.faultline.family.services.importer.accounting.Omission;
import dev.faultline.family.services.importer.traces.SpanAccounting;
import dev.faultline.family.services.importer.traces.TraceReader;
import dev.faultline.scenario.Protocols;
import dev.faultline.scenario.Scenario;
import dev.faultline.scenario.ScenarioException;
import dev.faultline.scenario.file.ScenarioLoader;
import dev.faultline.scenario.tree.InputException;
import dev.faultline.scenario.tree.Place;
import dev.faultline.scenario.tree.Tree;
import dev.faultline.scenario.tree.YamlPrinter;
import dev.faultline.scenario.tree.YamlReader;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Turns Kubernetes manifests, traces or both into the text of a valid scenario. */
public final class ScenarioImporter {

  /** The size of the largest file that can be run. */
  private static final int MAX_BYTES = 1 << 20;

  private ScenarioImporter() {}

  /**
   * An imported scenario.
   *
   * @param warnings one line each, the most important first; the text has them as comments, or in
   *     its section {@code imported}
   * @param graph how many of the services get requests
   */
  public record Imported(
      String text, List<Diagnostic> warnings, String graph, ImportAccounting accounting) {}

  /**
   * Returns the scenario.
   *
   * @param manifests files, folders, or {@code -} for {@code in}; may be empty if there are traces
   * @param traces files or folders; may be empty
   * @throws InputException if the input is invalid or describes what cannot be simulated
   */
  public static Imported scenario(List<String> manifests, List<Path> traces, InputStream in)
      throws IOException {
    List<String> skippedFiles = new ArrayList<>();
    List<Diagnostic> warnings = new ArrayList<>();
    InputLedger ledger = new InputLedger();
    ServiceNameAllocator names = new ServiceNameAllocator();
    ManifestObjects objects = ManifestFiles.read(manifests, in, ledger, skippedFiles, warnings);
    Workloads workloads =
        new KubernetesWorkloadImporter(objects, names).read(ledger, traces.isEmpty());
    List<ImportedServiceDraft> services = workloads.services();
    TrafficRouter router = workloads.router();
    if (services.isEmpty() && !manifests.isEmpty()) {
      throw noWorkload(manifests, objects);
    }
    IngressTraffic traffic;
    Optional<SpanAccounting> spans = Optional.empty();
    if (!traces.isEmpty()) {
      Set<String> probePaths =
          services.stream()
              .flatMap(service -> service.probePaths.stream())
              .collect(Collectors.toSet());
      Place place =
          Place.whole(
              traces.getFirst()
                  + (traces.size() == 1 ? "" : " and " + (traces.size() - 1) + " more"));
      TraceReader.Traces read =
          TraceReader.read(traceFiles(traces, skippedFiles), place, probePaths, ledger);
      spans = Optional.of(read.spans());
      read.graph().warnings().forEach(line -> warnings.add(TRACE_MISMATCH.of(line)));
      traffic = TracedEndpointWriter.write(read, place, services, names, router);
    } else {
      traffic = InferredCallWriter.write(services, router);
      warnings.addAll(SharedConfigMapWarnings.of(services));
    }
    warnings.addAll(router.warnings());
    List<Omission> alerts = new ArrayList<>();
    Optional<Monitoring> monitoring =
        PrometheusRuleTranslator.translate(objects, services, alerts, warnings);
    warnings.addAll(0, ManifestMistakeWarnings.of(objects));
    warnings.addAll(IgnoredFieldWarnings.ofKinds(objects));
    List<String> ignored = objects.settle();
    warnings.addAll(IgnoredFieldWarnings.of(ignored));
    ImportAccounting accounting = ledger.close();
    GraphCoverage coverage = GraphCoverage.of(services, spans);
    List<Omission> omissions = omissions(coverage, services, ignored, accounting, alerts);
    String text =
        validText(
            new ImportedScenarioFormatter(
                services,
                traffic,
                router,
                monitoring,
                remarks(coverage, accounting, warnings, skippedFiles),
                omissions,
                accounting.leftOut()));
    coverage.warning().map(CALL_GRAPH::of).ifPresent(warnings::addFirst);
    services.forEach(service -> warnings.addAll(service.warnings));
    return new Imported(text, warnings, coverage.summary(), accounting);
  }

  /** Returns each once. Those with a known consequence come first, since a run names only a few. */
  private static List<Omission> omissions(
      GraphCoverage coverage,
      List<ImportedServiceDraft> services,
      List<String> ignoredFields,
      ImportAccounting accounting,
      List<Omission> alerts) {
    Map<String, Omission> byItem = new LinkedHashMap<>();
    Stream.of(
            coverage.warning().map(gap -> new Omission("a part of the call graph", gap)).stream(),
            services.stream().flatMap(service -> service.omissions.stream()),
            ignoredFields.stream().map(IgnoredFieldWarnings::omission),
            accounting.omissions().stream(),
            alerts.stream())
        .flatMap(each -> each)
        .sorted(Comparator.comparing(omission -> omission.remark().isEmpty()))
        .forEach(omission -> byItem.putIfAbsent(omission.item(), omission));
    return List.copyOf(byItem.values());
  }

  private static InputException noWorkload(List<String> manifests, ManifestObjects objects) {
    Optional<String> hint =
        objects.all().stream().anyMatch(KubernetesManifest::isOfStrimzi)
            ? Optional.of(ManifestObjects.STRIMZI_ADVICE)
            : objects.all().stream()
                .flatMap(object -> ManifestMistakeWarnings.misspelledKind(object).stream())
                .findFirst();
    return new InputException(
        Place.whole(
            manifests.stream()
                .map(source -> source.equals("-") ? "standard input" : source)
                .collect(Collectors.joining(", "))),
        "found no Deployment, StatefulSet or Rollout" + hint.map("; "::concat).orElse(""));
  }

  /** A file that is given twice is read once. */
  private static List<Path> traceFiles(List<Path> sources, List<String> ignored)
      throws IOException {
    InputFiles finder = new InputFiles(".json", ".jsonl", ".ndjson");
    Map<Path, Path> files = new LinkedHashMap<>();
    for (Path source : sources) {
      finder.of(source).forEach(file -> files.putIfAbsent(file.toAbsolutePath().normalize(), file));
    }
    finder.skipped().ifPresent(ignored::add);
    return List.copyOf(files.values());
  }

  private static List<String> remarks(
      GraphCoverage coverage,
      ImportAccounting accounting,
      List<Diagnostic> warnings,
      List<String> skippedFiles) {
    List<String> remarks = new ArrayList<>();
    remarks.add("Written by faultline import. Replace each guess before you trust a result.");
    remarks.add("graph: " + coverage.summary());
    accounting.totals().forEach(total -> remarks.add("input: " + total));
    if (!accounting.leftOut().isEmpty() || !accounting.omissions().isEmpty()) {
      remarks.add("The end of this file names what is left out, and why.");
    }
    remarks.add(
        "guess: threads, startup times, and the timeouts, retries and pools of calls are the defaults, unless they are set below");
    remarks.add(
        "guess: so are onSigterm, keepAlive and cluster.endpointPropagation, which decide with preStop what a rollout loses");
    warnings.stream()
        .filter(ImportDiagnostics::needsComment)
        .forEach(warning -> remarks.add("warning: " + warning.sentence()));
    skippedFiles.forEach(what -> remarks.add("ignored: " + what));
    return remarks;
  }

  /** Loads the text first, which validates it and shows where the pods start. */
  private static String validText(ImportedScenarioFormatter formatter) {
    List<ImportedServiceDraft> services = formatter.services();
    String firstZone = RequiredClusterSize.of(services).zoneNames().getFirst();
    String text = YamlPrinter.print(formatter.document(firstZone));
    if (text.getBytes(StandardCharsets.UTF_8).length > MAX_BYTES) {
      throw new InputException(
          Place.whole(services.getLast().place.origin()),
          "the scenario would exceed the limit of 1 MiB; import a part of the system");
    }
    try {
      Scenario scenario =
          new ScenarioLoader(Protocols.installed()).parse(text, "imported", List.of());
      return YamlPrinter.print(formatter.document(ExampleFault.zone(scenario, services)));
    } catch (ScenarioException invalid) {
      throw atSource(invalid, text, services);
    }
  }

  /** Moves an error from the text, which the user has not seen, to the workload behind it. */
  private static InputException atSource(
      ScenarioException error, String text, List<ImportedServiceDraft> services) {
    int line = error.input().map(input -> input.place().line()).orElse(0);
    String problem =
        error.input().map(InputException::problem).orElse(String.valueOf(error.getMessage()));
    Place source = Place.whole(services.getFirst().place.origin());
    Tree.Mapping written =
        (Tree.Mapping)
            YamlReader.file("imported", text)
                .flatMap(document -> document.at(List.of("system", "config", "services")))
                .orElseThrow();
    for (ImportedServiceDraft service : services) {
      if (written.find(service.name).orElseThrow().place().line() <= line) {
        source = service.place;
      }
    }
    return new InputException(source, "cannot be simulated: " + problem);
  }
}
