package dev.faultline.protocols.blocks.datanode;

import dev.faultline.node.Context;
import dev.faultline.node.Node;
import dev.faultline.node.NodeHardware;
import dev.faultline.protocols.blocks.Block;
import dev.faultline.protocols.blocks.BlockFact.DataNodeStarted;
import dev.faultline.protocols.blocks.BlockFact.TopologyLoaded;
import dev.faultline.protocols.blocks.BlockMessage;
import dev.faultline.protocols.blocks.BlockMessage.ReadBlock;
import dev.faultline.protocols.blocks.BlockMessage.ReadResponse;
import dev.faultline.protocols.blocks.BlockMessage.Register;
import dev.faultline.protocols.blocks.BlockMessage.ReportResponse;
import dev.faultline.protocols.blocks.BlockMessage.ToDataNode;
import dev.faultline.protocols.blocks.BlockMessage.WriteAck;
import dev.faultline.protocols.blocks.BlockMessage.WriteBlock;
import dev.faultline.protocols.blocks.BlockStoreClusterSetup;
import dev.faultline.protocols.blocks.DiskStateAtStart;
import dev.faultline.protocols.blocks.InitialBlockPlacement;
import dev.faultline.protocols.blocks.ReplicaChange;
import dev.faultline.protocols.blocks.VolumeSupport;
import dev.faultline.protocols.blocks.config.HdfsConfig;
import dev.faultline.protocols.blocks.transfer.BlockTransferClient;
import dev.faultline.protocols.kit.PeriodicTimer;
import dev.faultline.values.NodeId;
import java.util.Arrays;

/** A data node. It reports to all name nodes, and obeys the one with the newest epoch. */
public final class DataNode implements Node<BlockMessage> {
  private final Context<BlockMessage> context;
  private final HdfsConfig config;
  private final InitialBlockPlacement layout;
  private final ReplicaVolume volume;
  private final ReplicaStore store;
  private final BlockTransferClient transfers;
  private final BlockCopier copier;
  private final NameNodeRegistration[] links;

  /**
   * Creates a data node. An embedded context must have no name, because replicas need the whole
   * disk.
   */
  public DataNode(Context<BlockMessage> context, BlockStoreClusterSetup cluster) {
    this.context = context;
    config = cluster.hdfs();
    layout = cluster.layout(context);
    volume =
        VolumeSupport.require(context.disk())
            .volume(
                "replicas",
                ReplicaVolume.class,
                (settings, time) ->
                    new ReplicaVolume(
                        cluster,
                        layout,
                        cluster.indexOf(context.self()),
                        DiskStateAtStart.isFormatted(context.disk()),
                        time));
    store = new ReplicaStore(context, cluster.rules(), volume, this::replicaChanged);
    transfers =
        new BlockTransferClient(
            context, NodeHardware.of(context, cluster.config().diskBandwidth()), cluster.config());
    copier = new BlockCopier(context, cluster.config(), store, transfers);
    links = new NameNodeRegistration[cluster.nameNodes().size()];
    Arrays.setAll(
        links,
        i ->
            new NameNodeRegistration(
                context, cluster.nameNodes().get(i), cluster.rules(), volume, store, copier));
  }

  @Override
  public void start() {
    DiskStateAtStart boot = DiskStateAtStart.next(context.disk());
    context.report(new TopologyLoaded(layout.localities()));
    context.report(new DataNodeStarted(boot == DiskStateAtStart.BLANK));
    volume.reportDamage(context);
    if (boot != DiskStateAtStart.FIRST) {
      Arrays.stream(links).forEach(NameNodeRegistration::restart);
    }
    PeriodicTimer.start(context, "heartbeat", config.heartbeatInterval(), this::heartbeat);
    PeriodicTimer.start(
        context,
        "block report",
        config.blockReportInterval(),
        () -> Arrays.stream(links).forEach(NameNodeRegistration::requestFullReport));
    if (config.scanPeriod().isPositive()) {
      store.startScanner(config.scanPeriod());
    }
  }

  @Override
  public void receive(NodeId from, BlockMessage message) {
    if (message instanceof ToDataNode own) {
      switch (own) {
        case ReportResponse response -> linkTo(from).onResponse(response);
        case Register request -> linkTo(from).onRegister(request);
        case WriteBlock packet -> write(packet);
        case WriteAck ack -> transfers.onAck(from, ack);
        case ReadBlock read ->
            context.send(
                from, new ReadResponse(read.call(), store.serve(read.block(), read.stamp())));
      }
    }
  }

  private void write(WriteBlock packet) {
    int next = packet.pipeline().indexOf(context.self()) + 1;
    if (next < packet.pipeline().size()) {
      context.send(packet.pipeline().get(next), packet);
    }
    store.write(
        packet.data(),
        packet.base(),
        stored -> context.send(packet.writer(), new WriteAck(packet.call(), stored)));
  }

  private void heartbeat() {
    volume.reportDamage(context);
    for (NameNodeRegistration link : links) {
      link.report(true);
    }
  }

  private void replicaChanged(Block block, ReplicaChange.Kind kind) {
    for (NameNodeRegistration link : links) {
      link.replicaChanged(block, kind);
    }
  }

  private NameNodeRegistration linkTo(NodeId nameNode) {
    for (NameNodeRegistration link : links) {
      if (link.nameNode.equals(nameNode)) {
        return link;
      }
    }
    throw new IllegalArgumentException("expected one of the name nodes, got " + nameNode);
  }

  private record View(long epoch, int copies) {}

  @Override
  public Record view() {
    return new View(volume.epoch, copier.running());
  }
}
