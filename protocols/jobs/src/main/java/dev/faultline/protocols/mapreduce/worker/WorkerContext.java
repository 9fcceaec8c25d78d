package dev.faultline.protocols.mapreduce.worker;

import dev.faultline.flow.NodeHardwareModel;
import dev.faultline.node.Context;
import dev.faultline.protocols.blocks.client.FileSystemClient;
import dev.faultline.protocols.mapreduce.MapReduceClusterSetup;
import dev.faultline.protocols.mapreduce.MapReduceMessage;

/** What the attempts on a worker share. */
record WorkerContext(
    Context<MapReduceMessage> node,
    MapReduceClusterSetup cluster,
    NodeHardwareModel hardware,
    FileSystemClient files,
    IntermediateOutputStore outputs) {}
