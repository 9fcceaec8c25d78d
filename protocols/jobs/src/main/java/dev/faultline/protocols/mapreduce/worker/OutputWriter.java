package dev.faultline.protocols.mapreduce.worker;

import dev.faultline.flow.FlowHandle;
import dev.faultline.protocols.blocks.FileOperationStatus;
import dev.faultline.protocols.blocks.client.FileSystemClient;
import dev.faultline.protocols.mapreduce.AttemptId;
import dev.faultline.protocols.mapreduce.JobPaths;
import java.util.function.Consumer;

/** Writes the files of an attempt of the last stage to the block store, one after another. */
final class OutputWriter implements FlowHandle {
  private final FileSystemClient files;
  private final String directory;
  private final int count;
  private final long fileBytes;
  private final long digest;
  private final Consumer<FileOperationStatus> done;
  private int written;
  private FlowHandle current;

  OutputWriter(
      WorkerContext worker,
      AttemptId attempt,
      long bytes,
      long digest,
      Consumer<FileOperationStatus> done) {
    this.files = worker.files();
    this.directory = JobPaths.attempt(attempt);
    this.count = worker.cluster().config().filesPerTask();
    // A file without a block would have no digest.
    this.fileBytes = Math.max(1, Math.ceilDiv(bytes, count));
    this.digest = digest;
    this.done = done;
    this.current = writeNext();
  }

  private FlowHandle writeNext() {
    long share = digest / count + (written == 0 ? digest % count : 0);
    return files.write(JobPaths.file(directory, written), fileBytes, share, this::onWritten);
  }

  private void onWritten(FileOperationStatus status) {
    if (status == FileOperationStatus.OK && ++written < count) {
      current = writeNext();
    } else {
      done.accept(status);
    }
  }

  @Override
  public double progress() {
    return Math.min(1, (written + current.progress()) / count);
  }

  @Override
  public void cancel() {
    current.cancel();
  }
}
