package dev.faultline.protocols.client;

import dev.faultline.values.NodeId;
import java.util.List;

/**
 * @deprecated Use {@link ClientServerList}.
 */
@Deprecated
public final class KnownServers extends ClientServerList {
  public KnownServers(List<NodeId> servers) {
    super(servers);
  }
}
