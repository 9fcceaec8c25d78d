package dev.faultline.protocols.sharded.invariants;

import dev.faultline.check.NamedInvariant;
import dev.faultline.check.Verdicts;
import dev.faultline.protocols.sharded.ChunkId;
import dev.faultline.protocols.sharded.ShardAudit.ChunkCommitted;
import dev.faultline.protocols.sharded.ShardAudit.WriteApplied;
import dev.faultline.protocols.sharded.ShardMessage.Ingested;
import dev.faultline.protocols.sharded.ShardMessage.Reply;
import dev.faultline.protocols.sharded.table.TableResult;
import dev.faultline.trace.Emitted;
import dev.faultline.trace.Fact;
import dev.faultline.values.NodeId;
import java.util.HashSet;
import java.util.List;
import java.util.Set;

/** Checks that writes and chunks are acknowledged only after their log has committed them. */
final class CommitBeforeAckInvariant extends NamedInvariant {
  private final Set<Record> committed = new HashSet<>();

  CommitBeforeAckInvariant() {
    super(
        "sharded-store/commit-before-ack",
        "What was acknowledged is not sent again, so a crash before its commit loses it.",
        List.of(WriteApplied.class, ChunkCommitted.class, Emitted.class));
  }

  @Override
  public boolean seesCause() {
    return true;
  }

  @Override
  public List<Class<?>> watches() {
    return List.of(Reply.class, Ingested.class);
  }

  @Override
  public void on(Fact fact, NodeId node, Verdicts verdicts) {
    switch (fact) {
      case WriteApplied write -> committed.add(write.id());
      case ChunkCommitted chunk -> committed.add(chunk.chunk());
      case Emitted<?> sent -> check(sent.content(), node, verdicts);
      default -> {}
    }
  }

  private void check(Object message, NodeId node, Verdicts verdicts) {
    if (message instanceof Ingested(ChunkId chunk) && !committed.contains(chunk)) {
      verdicts.violated(
          List.of(verdicts.sighting()),
          "%s acknowledged a chunk of shard %d before it was committed",
          node,
          chunk.source().id());
    } else if (message instanceof Reply reply
        && isOfWrite(reply.result())
        && !committed.contains(reply.id())) {
      verdicts.violated(
          List.of(verdicts.sighting()),
          "%s acknowledged a write to shard %d before it was committed",
          node,
          reply.shard().id());
    }
  }

  private static boolean isOfWrite(TableResult result) {
    return result instanceof TableResult.Written || result instanceof TableResult.Swapped;
  }
}
