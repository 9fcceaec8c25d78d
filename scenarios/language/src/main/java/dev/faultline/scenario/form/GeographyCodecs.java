package dev.faultline.scenario.form;

import dev.faultline.network.Domain;
import dev.faultline.network.Domain.Extent;
import dev.faultline.network.Domains;
import java.nio.file.Path;
import java.util.List;

/**
 * Codecs for the network keys that place nodes in regions, zones and racks. These keys are read
 * first, because links and faults refer to the names that they define.
 *
 * @param folder the base directory of the matrix file
 * @param roster the nodes, before placement
 */
public record GeographyCodecs(Path folder, ScenarioNodes roster, Domains domains) {
  public static Domains read(Value network, ScenarioNodes roster) {
    List<Domain> racks = level(network, codec(Extent.RACK, roster, List.of(), List.of()));
    List<Domain> zones = level(network, codec(Extent.ZONE, roster, List.of(), racks));
    List<Domain> regions = level(network, codec(Extent.REGION, roster, zones, racks));
    return network.checked(() -> new Domains(regions, zones, racks));
  }

  private static List<Domain> level(Value network, FailureDomainsCodec codec) {
    return network.get(codec.extent().plural()).map(codec::read).orElse(List.of());
  }

  private static FailureDomainsCodec codec(
      Extent extent, ScenarioNodes roster, List<Domain> zones, List<Domain> racks) {
    List<Domain> parts =
        switch (extent) {
          case REGION -> zones.isEmpty() ? racks : zones;
          case ZONE -> racks;
          case RACK -> List.of();
        };
    return new FailureDomainsCodec(extent, roster, names(parts));
  }

  private static List<String> names(List<Domain> level) {
    return level.stream().map(Domain::name).toList();
  }

  /** Returns the codecs for the rest of the scenario, which know its regions, zones and racks. */
  public Codecs codecs() {
    return new Codecs(folder, roster.in(domains));
  }

  /** Adds the geography keys to the codec of the network section. */
  public <R extends Record> RecordCodec<R> addTo(RecordCodec<R> network) {
    for (Extent extent : Extent.values()) {
      network.with(
          extent.plural(), codec(extent, roster, domains.of(Extent.ZONE), domains.of(Extent.RACK)));
    }
    return network.with("matrix", new RttMatrixCodec(folder, names(domains.of(Extent.REGION))));
  }
}
