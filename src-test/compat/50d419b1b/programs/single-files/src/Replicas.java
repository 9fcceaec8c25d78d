import dev.faultline.network.Topology;
import dev.faultline.protocols.hashing.Modulo;
import dev.faultline.protocols.kit.FailureDomains;
import dev.faultline.values.NodeId;
import java.util.List;

final class Replicas {
  static List<NodeId> of(int shard, int count, List<NodeId> servers, Topology topology) {
    Modulo order = new Modulo(servers.size());
    return FailureDomains.of(servers.stream().map(topology::locality).toList())
        .choose(count, eligible -> order.first(shard, eligible))
        .stream().map(servers::get).toList();
  }
}
