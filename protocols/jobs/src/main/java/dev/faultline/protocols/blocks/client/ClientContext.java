package dev.faultline.protocols.blocks.client;

import dev.faultline.node.Context;
import dev.faultline.protocols.blocks.BlockMessage;
import dev.faultline.protocols.blocks.BlockStoreClusterSetup;
import dev.faultline.protocols.blocks.transfer.BlockTransferClient;
import dev.faultline.protocols.client.TimerQueue;

/** What the operations of one client share. */
record ClientContext(
    Context<BlockMessage> node,
    BlockStoreClusterSetup cluster,
    NameNodeProxy nameNode,
    BlockTransferClient transfers,
    TimerQueue<Runnable> delays) {}
