package dev.faultline.network;

import dev.faultline.values.NodeId;
import java.util.List;
import java.util.Locale;
import org.apiguardian.api.API;

/**
 * A failure domain: a region, a zone or a rack.
 *
 * @param nodes those that are said to stand in it
 * @param parts the names of domains of the next level that are said to lie in it
 */
@API(status = API.Status.STABLE)
public record Domain(String name, List<NodeId> nodes, List<String> parts) {
  public Domain {
    nodes = List.copyOf(nodes);
    parts = List.copyOf(parts);
  }

  /** The levels of domains, the widest first. */
  public enum Extent {
    REGION,
    ZONE,
    RACK;

    /** {@code zone}. */
    public String word() {
      return name().toLowerCase(Locale.ROOT);
    }

    /** {@code zones}. */
    public String plural() {
      return word() + "s";
    }
  }
}
