package dev.faultline.family.services.importer;

import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;

/** Collects the settings of one caller's edges, from manifests and from traces. */
final class EdgeWriter {

  private final SortedMap<String, MappingBuilder> settings = new TreeMap<>();
  private final SortedMap<String, List<String>> origins = new TreeMap<>();
  private final Set<String> targets = new HashSet<>();

  /** Adds the settings of a target; of two targets with one name, the first counts. */
  void add(CallTarget target) {
    if (targets.add(target.name()) && !target.edge().isEmpty()) {
      List<String> sources = target.sources().stream().map(Object::toString).toList();
      add(
          target.name(),
          target.edge(),
          sources.isEmpty()
              ? "guess: from the ports of the Service"
              : "from " + String.join(", ", sources));
    }
  }

  void add(String callee, MappingBuilder more, String origin) {
    settings.computeIfAbsent(callee, absent -> new MappingBuilder()).putAll(more);
    origins.computeIfAbsent(callee, absent -> new ArrayList<>()).add(origin);
  }

  /** Adds the key {@code edges} to the settings of the caller, if an edge has settings. */
  void writeTo(MappingBuilder caller) {
    MappingBuilder edges = new MappingBuilder();
    settings.forEach((callee, edge) -> edges.put(callee, edge.build()).comment(origin(callee)));
    if (settings.size() == 1) {
      caller.put("edges", edges.build()).comment(origin(settings.firstKey()));
    } else if (!settings.isEmpty()) {
      caller.block("edges", edges);
    }
  }

  private String origin(String callee) {
    return String.join("; ", origins.getOrDefault(callee, List.of()));
  }
}
