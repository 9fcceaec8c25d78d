package dev.faultline.protocols.mapreduce.manager;

import dev.faultline.node.ConnectionListener;
import dev.faultline.node.Node;
import dev.faultline.protocols.mapreduce.MapReduceMessage;
import dev.faultline.protocols.mapreduce.MapReduceMessage.LaunchMaster;
import dev.faultline.protocols.mapreduce.MasterId;
import dev.faultline.values.NodeId;

/**
 * A resource manager that learns within a heartbeat that a master's process has ended on a running
 * machine. The refused connection stands for the node manager that reports the container's exit.
 */
public record MasterExitListener(ResourceManager manager)
    implements Node<MapReduceMessage>, ConnectionListener<MapReduceMessage> {

  @Override
  public void start() {
    manager.start();
  }

  @Override
  public void receive(NodeId from, MapReduceMessage message) {
    manager.receive(from, message);
  }

  @Override
  public void refused(NodeId peer, MapReduceMessage message) {
    if (message instanceof LaunchMaster(MasterId master)) {
      manager.onMasterExited(master);
    }
  }

  @Override
  public void disconnected(NodeId peer) {
    // A partition also breaks connections. If the process has ended, the next launch is refused.
  }

  @Override
  public Record view() {
    return manager.view();
  }
}
