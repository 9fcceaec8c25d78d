package dev.faultline.network;

import dev.faultline.values.NodeId;
import java.util.List;
import java.util.Locale;

/**
 * A failure domain: a region, a zone or a rack.
 *
 * @param nodes the nodes declared to be in it
 * @param parts the names of the next-level domains declared to be in it
 */
public record Domain(String name, List<NodeId> nodes, List<String> parts) {
  public Domain {
    nodes = List.copyOf(nodes);
    parts = List.copyOf(parts);
  }

  /** The levels of failure domains, the widest first: region, zone and rack. */
  public enum Extent {
    REGION,
    ZONE,
    RACK;

    /** Returns the name of this level in the singular, such as {@code zone}. */
    public String word() {
      return name().toLowerCase(Locale.ROOT);
    }

    /** Returns the name of this level in the plural, such as {@code zones}. */
    public String plural() {
      return word() + "s";
    }
  }
}
