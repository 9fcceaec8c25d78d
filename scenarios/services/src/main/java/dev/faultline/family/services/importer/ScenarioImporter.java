package dev.faultline.family.services.importer;

import dev.faultline.family.services.importer.traces.ObservedCallGraph;
import dev.faultline.family.services.importer.traces.TraceReader;
import dev.faultline.scenario.Protocols;
import dev.faultline.scenario.ScenarioException;
import dev.faultline.scenario.ScenarioLoader;
import dev.faultline.scenario.tree.InputException;
import dev.faultline.scenario.tree.Place;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;

/** Turns Kubernetes manifests, traces or both into the text of a valid scenario. */
public final class ScenarioImporter {

  /** The size of the largest file that can be run; an imported text is ASCII. */
  private static final int MAX_LENGTH = 1 << 20;

  private ScenarioImporter() {}

  /**
   * An imported scenario.
   *
   * @param warnings one line each, starting with its place; the text has them as comments
   */
  public record Imported(String text, List<String> warnings) {}

  /**
   * Returns the scenario.
   *
   * @param manifests files, folders, or {@code -} for {@code in}; may be empty if there are traces
   * @throws InputException if the input is invalid or describes what cannot be simulated
   */
  public static Imported scenario(List<String> manifests, Optional<Path> traces, InputStream in)
      throws IOException {
    List<String> ignored = new ArrayList<>();
    List<String> warnings = new ArrayList<>();
    ServiceNameAllocator names = new ServiceNameAllocator();
    List<ImportedServiceDraft> services =
        new ArrayList<>(
            new KubernetesWorkloadImporter(ManifestFiles.read(manifests, in, ignored, warnings))
                .services(names, traces.isEmpty(), ignored));
    if (services.isEmpty() && !manifests.isEmpty()) {
      throw new InputException(
          Place.whole(
              manifests.stream()
                  .map(source -> source.equals("-") ? "standard input" : source)
                  .collect(Collectors.joining(", "))),
          "found no Deployment and no StatefulSet");
    }
    IngressTraffic traffic;
    if (traces.isPresent()) {
      ObservedCallGraph graph = TraceReader.read(traces.get());
      warnings.addAll(graph.warnings());
      traffic =
          TracedEndpointWriter.write(graph, Place.whole(traces.get().toString()), services, names);
    } else {
      traffic = InferredCallWriter.write(services);
    }
    List<String> remarks = new ArrayList<>();
    warnings.forEach(warning -> remarks.add("warning: " + warning));
    ignored.forEach(what -> remarks.add("ignored: " + what));
    List<String> lines = ImportedScenarioFormatter.lines(services, traffic, remarks);
    String text = String.join("\n", lines) + "\n";
    if (text.length() > MAX_LENGTH) {
      throw new InputException(
          Place.whole(services.getLast().place.origin()),
          "the scenario would exceed the limit of 1 MiB; import a part of the system");
    }
    try {
      new ScenarioLoader(Protocols.installed()).parse(text, "imported", List.of());
    } catch (ScenarioException invalid) {
      throw atSource(invalid, lines, services);
    }
    services.forEach(service -> warnings.addAll(service.warnings));
    return new Imported(text, warnings);
  }

  /** Moves an error from the text, which the user has not seen, to the workload behind it. */
  private static InputException atSource(
      ScenarioException error, List<String> lines, List<ImportedServiceDraft> services) {
    int line = error.input().map(input -> input.place().line()).orElse(0);
    String problem =
        error.input().map(InputException::problem).orElse(String.valueOf(error.getMessage()));
    Place source = Place.whole(services.getFirst().place.origin());
    for (ImportedServiceDraft service : services) {
      if (lines.indexOf(ImportedScenarioFormatter.heading(service)) < line) {
        source = service.place;
      }
    }
    return new InputException(source, "cannot be simulated: " + problem);
  }
}
