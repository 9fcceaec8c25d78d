package dev.faultline.protocols.blocks.invariants.metadata;

import dev.faultline.check.NamedInvariant;
import dev.faultline.check.Verdicts;
import dev.faultline.check.ViolationMessage;
import dev.faultline.protocols.blocks.BlockFact.PipelineRecovered;
import dev.faultline.protocols.blocks.config.HdfsConfig;
import dev.faultline.trace.Fact;
import dev.faultline.values.NodeId;
import java.util.List;

/** A writer replaces a failed data node exactly when the configured policy says so. */
final class PipelineRecoveryInvariant extends NamedInvariant {
  private final HdfsConfig config;

  PipelineRecoveryInvariant(HdfsConfig config) {
    super(
        MetadataInvariants.about(fact -> "the pipeline"),
        "pipeline-replacement",
        "The replacement policy decides how few replicas an acknowledged write can have, and how long a write takes after a failure.",
        List.of(PipelineRecovered.class));
    this.config = config;
  }

  @Override
  public void on(Fact fact, NodeId node, Verdicts verdicts) {
    PipelineRecovered recovered = (PipelineRecovered) fact;
    int enough =
        switch (config.replacementPolicy()) {
          case NEVER -> 1;
          case ALWAYS -> config.replication();
          case DEFAULT ->
              config.replication() < 3
                  ? 1
                  : recovered.append() ? config.replication() : config.replication() / 2 + 1;
        };
    boolean replaced = recovered.pipeline().size() > recovered.survivors();
    if (replaced && recovered.survivors() >= enough) {
      violated(
          verdicts,
          "%s added a node to the pipeline of block %d against the replacement policy",
          node,
          recovered.block());
    } else if (!replaced && recovered.survivors() < enough && !config.replacementBestEffort()) {
      violated(
          verdicts,
          ViolationMessage.of(
              "%s continued to write block %d without adding the replacement data node that the replacement policy requires",
              node, recovered.block()));
    }
  }
}
