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
public record GeographyForms(Path folder, Roster roster, Domains domains) {
  public static Domains read(Value network, Roster roster) {
    List<Domain> racks = level(network, form(Extent.RACK, roster, List.of(), List.of()));
    List<Domain> zones = level(network, form(Extent.ZONE, roster, List.of(), racks));
    List<Domain> regions = level(network, form(Extent.REGION, roster, zones, racks));
    return network.checked(() -> new Domains(regions, zones, racks));
  }

  private static List<Domain> level(Value network, FailureDomainsCodec form) {
    return network.get(form.extent().plural()).map(form::read).orElse(List.of());
  }

  private static FailureDomainsCodec form(
      Extent extent, Roster roster, List<Domain> zones, List<Domain> racks) {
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
  public Forms forms() {
    return new Forms(folder, roster.in(domains));
  }

  /** Adds the geography keys to the codec of the network section. */
  public <R extends Record> RecordForm<R> addTo(RecordForm<R> network) {
    for (Extent extent : Extent.values()) {
      network.with(
          extent.plural(), form(extent, roster, domains.of(Extent.ZONE), domains.of(Extent.RACK)));
    }
    return network.with("matrix", new MatrixCodec(folder, names(domains.of(Extent.REGION))));
  }
}
