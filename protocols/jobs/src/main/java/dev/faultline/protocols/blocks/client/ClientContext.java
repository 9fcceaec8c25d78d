package dev.faultline.protocols.blocks.client;

import dev.faultline.node.Context;
import dev.faultline.protocols.blocks.BlockCluster;
import dev.faultline.protocols.blocks.BlockMessage;
import dev.faultline.protocols.blocks.transfer.DataTransfers;
import dev.faultline.protocols.client.TimerQueue;

/** What the operations of one client share. */
record ClientContext(
    Context<BlockMessage> node,
    BlockCluster cluster,
    NameNodeProxy nameNode,
    DataTransfers transfers,
    TimerQueue<Runnable> delays) {}
