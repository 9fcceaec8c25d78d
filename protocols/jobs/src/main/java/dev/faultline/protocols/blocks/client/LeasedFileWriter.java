package dev.faultline.protocols.blocks.client;

import dev.faultline.protocols.blocks.FileOperationStatus;
import dev.faultline.protocols.blocks.MetadataFact.WriteAcknowledged;
import dev.faultline.protocols.blocks.NameNodeCall;
import dev.faultline.protocols.blocks.NameNodeCallResult.Leased;
import dev.faultline.values.Hash;
import dev.faultline.values.NodeId;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;

/**
 * Takes the lease of a file, writes its blocks one after another, and closes it. If it is
 * cancelled, the lease is left to expire.
 */
final class LeasedFileWriter extends SequentialAsyncSteps {
  private final ClientContext client;
  private final long length;
  private final long digest;
  private final Consumer<FileOperationStatus> done;
  private final List<NodeId> excluded = new ArrayList<>();
  private long lease;
  private long written;

  LeasedFileWriter(
      ClientContext client, long length, long digest, Consumer<FileOperationStatus> done) {
    this.client = client;
    this.length = length;
    this.digest = digest;
    this.done = done;
  }

  LeasedFileWriter open(NameNodeCall.Mutation opening) {
    await(
        client
            .nameNode()
            .call(
                opening,
                result -> {
                  if (result instanceof Leased granted) {
                    lease = granted.lease();
                    client.nameNode().keepRenewing(lease);
                    writeNextPart(digest);
                  } else {
                    done.accept(result.status());
                  }
                }));
    return this;
  }

  private void writeNextPart(long remainingDigest) {
    boolean last = written + nextLength() == length;
    BlockWriter.Part part =
        new BlockWriter.Part(
            nextLength(), last ? remainingDigest : Hash.combine(digest, written), last);
    await(
        new BlockWriter(
                client,
                lease,
                part,
                excluded,
                status -> {
                  if (status != FileOperationStatus.OK) {
                    await(
                        client
                            .nameNode()
                            .call(new NameNodeCall.Close(lease), closed -> finish(status)));
                    return;
                  }
                  written += part.length();
                  if (last) {
                    client.node().report(new WriteAcknowledged(lease, length, digest));
                    finish(status);
                  } else {
                    writeNextPart(remainingDigest - part.digest());
                  }
                })
            .allocate());
  }

  private long nextLength() {
    return Math.min(length - written, client.cluster().blockBytes());
  }

  private void finish(FileOperationStatus status) {
    client.nameNode().stopRenewing(lease);
    done.accept(status);
  }

  @Override
  public double progress() {
    return ((double) written + super.progress() * (double) nextLength()) / (double) length;
  }

  @Override
  public void cancel() {
    super.cancel();
    client.nameNode().stopRenewing(lease);
  }
}
