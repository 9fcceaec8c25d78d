package dev.faultline.protocols.mapreduce.flawed;

import dev.faultline.flow.FlowHandle;
import dev.faultline.protocols.blocks.FileOperationStatus;
import dev.faultline.protocols.blocks.FileStatus;
import dev.faultline.protocols.blocks.client.FileSystemClient;
import dev.faultline.protocols.kit.ProtocolSpec;
import dev.faultline.protocols.mapreduce.AttemptId;
import dev.faultline.protocols.mapreduce.JobPaths;
import dev.faultline.protocols.mapreduce.MapReduceRules;
import dev.faultline.protocols.mapreduce.job.MapReduceJob;
import dev.faultline.simulation.Flaw;
import java.util.List;
import java.util.function.Consumer;

/** The injectable bugs of the protocol {@code mapreduce}. */
public final class MapReduceFlaws {
  private MapReduceFlaws() {}

  public static ProtocolSpec addTo(ProtocolSpec spec) {
    spec.flaw(
        new Flaw(
            "J01",
            "A new job master clears the output and runs the job again, although its predecessor has committed it.",
            "after Hadoop's MAPREDUCE-4819"),
        () ->
            new MapReduceRules() {
              @Override
              public FlowHandle recoverJob(
                  FileSystemClient files, int job, Consumer<List<FileStatus>> done) {
                return files.delete(
                    JobPaths.output(job), status -> super.recoverJob(files, job, done));
              }
            });
    spec.flaw(
        new Flaw(
            "J02",
            "The reducer keeps the last value of each key, so the output depends on the order of the shuffle.",
            "after Xiao and others, ICSE 2014"),
        () ->
            new MapReduceRules() {
              @Override
              public MapReduceJob functions(MapReduceJob submitted) {
                return new LastValueReducer(submitted);
              }
            });
    spec.flaw(
        new Flaw(
            "J04",
            "A task commits file by file into the final directory, so a crash mixes the files of two attempts.",
            "after Hadoop's MAPREDUCE-7282"),
        () ->
            new MapReduceRules() {
              @Override
              public FlowHandle commitTask(
                  FileSystemClient files,
                  AttemptId attempt,
                  int partition,
                  Consumer<FileOperationStatus> done) {
                String target =
                    JobPaths.partition(JobPaths.output(attempt.master().job()), partition);
                return files.list(
                    JobPaths.attempt(attempt), written -> moveEach(files, written, target, done));
              }
            });
    return spec;
  }

  private static void moveEach(
      FileSystemClient files,
      List<FileStatus> remaining,
      String target,
      Consumer<FileOperationStatus> done) {
    if (remaining.isEmpty()) {
      done.accept(FileOperationStatus.OK);
    } else {
      String path = remaining.getFirst().path();
      files.rename(
          path,
          target + path.substring(path.lastIndexOf('/')),
          true,
          status -> moveEach(files, remaining.subList(1, remaining.size()), target, done));
    }
  }
}
