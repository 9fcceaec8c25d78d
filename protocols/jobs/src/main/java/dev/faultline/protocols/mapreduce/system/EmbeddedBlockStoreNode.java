package dev.faultline.protocols.mapreduce.system;

import dev.faultline.node.Node;
import dev.faultline.protocols.blocks.BlockMessage;
import dev.faultline.protocols.mapreduce.MapReduceMessage;
import dev.faultline.protocols.mapreduce.MapReduceMessage.Storage;
import dev.faultline.values.NodeId;

/** A name node or journal node of the block store, inside a MapReduce cluster. */
record EmbeddedBlockStoreNode(Node<BlockMessage> server) implements Node<MapReduceMessage> {
  @Override
  public void start() {
    server.start();
  }

  @Override
  public void receive(NodeId from, MapReduceMessage message) {
    server.receive(from, ((Storage) message).content());
  }

  @Override
  public Record view() {
    return server.view();
  }
}
