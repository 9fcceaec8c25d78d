package dev.faultline.scenario.form;

import dev.faultline.network.Domain;
import dev.faultline.network.Domain.Extent;
import dev.faultline.network.Domains;
import java.nio.file.Path;
import java.util.List;

/**
 * The keys of a network that say where nodes stand. Links and faults use the names that they give,
 * so they are read ahead.
 *
 * @param folder where a matrix is looked up
 * @param roster the nodes, not placed yet
 */
public record GeographyForms(Path folder, Roster roster, Domains domains) {
  /** The domains that a network declares. */
  public static Domains read(Value network, Roster roster) {
    List<Domain> racks = level(network, form(Extent.RACK, roster, List.of(), List.of()));
    List<Domain> zones = level(network, form(Extent.ZONE, roster, List.of(), racks));
    List<Domain> regions = level(network, form(Extent.REGION, roster, zones, racks));
    return network.checked(() -> new Domains(regions, zones, racks));
  }

  private static List<Domain> level(Value network, DomainsForm form) {
    return network.get(form.extent().plural()).map(form::read).orElse(List.of());
  }

  private static DomainsForm form(
      Extent extent, Roster roster, List<Domain> zones, List<Domain> racks) {
    List<Domain> parts =
        switch (extent) {
          case REGION -> zones.isEmpty() ? racks : zones;
          case ZONE -> racks;
          case RACK -> List.of();
        };
    return new DomainsForm(extent, roster, names(parts));
  }

  private static List<String> names(List<Domain> level) {
    return level.stream().map(Domain::name).toList();
  }

  /** The forms of all else, which can name the domains. */
  public Forms forms() {
    return new Forms(folder, roster.in(domains));
  }

  /** Teaches the form of a network these keys. */
  public <R extends Record> RecordForm<R> addTo(RecordForm<R> network) {
    for (Extent extent : Extent.values()) {
      network.with(
          extent.plural(), form(extent, roster, domains.of(Extent.ZONE), domains.of(Extent.RACK)));
    }
    return network.with("matrix", new MatrixForm(folder, names(domains.of(Extent.REGION))));
  }
}
