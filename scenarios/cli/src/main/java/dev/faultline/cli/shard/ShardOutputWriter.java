package dev.faultline.cli.shard;

import dev.faultline.campaign.SeedRangeResult;
import dev.faultline.cli.shard.ShardManifest.Problem;
import dev.faultline.output.record.FolderLock;
import dev.faultline.output.record.OutputFiles;
import dev.faultline.output.support.CliEnvironment;
import dev.faultline.output.support.ExitCode;
import dev.faultline.output.support.FileErrors;
import dev.faultline.output.support.ShellCommand;
import dev.faultline.output.terminal.Rows;
import java.io.IOException;
import java.nio.file.FileSystemException;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** The folder of a running shard. Each shard has its own, so all can share one file system. */
public final class ShardOutputWriter implements AutoCloseable {
  /** What a part says until its shard has ended, and so also after the shard was killed. */
  public static final Problem UNFINISHED =
      new Problem("it was interrupted or is still running", ExitCode.UNDECIDED);

  private final Path parts;
  private final Path folder;
  private final ShardManifest.Plan plan;
  private final WorkShard shard;
  private final FolderLock lock;
  private final OutputFiles files;

  /** Creates the shard's folder below {@code out} if necessary, and locks it. */
  public ShardOutputWriter(Path out, ShardManifest.Plan plan, WorkShard shard, OutputFiles files)
      throws IOException {
    this.files = files;
    this.parts = out.resolve("parts");
    this.folder = parts.resolve(shard.index() + "-of-" + shard.count());
    this.plan = plan;
    this.shard = shard;
    try {
      this.lock = FolderLock.take(folder, "shard");
    } catch (FileSystemException e) {
      throw FileErrors.cannotWrite(folder, e);
    }
  }

  public Path folder() {
    return folder;
  }

  /** Replaces the part atomically with the results so far. */
  public void checkpoint(List<SeedRangeResult> ranges) throws IOException {
    ShardManifestFile.write(
        folder, new ShardManifest(plan, shard, ranges, Optional.of(UNFINISHED)), files);
  }

  /** Writes the final part, prints where it is, and returns the shard's exit code. */
  public int finish(
      List<SeedRangeResult> ranges,
      Optional<Problem> problem,
      CliEnvironment environment,
      List<String> localArguments)
      throws IOException {
    ShardManifestFile.write(folder, new ShardManifest(plan, shard, ranges, problem), files);
    // The parts store the other options, such as --hang-after.
    List<String> merge =
        Stream.concat(Stream.of("merge", parts.toString()), localArguments.stream()).toList();
    environment.print(
        new Rows(environment.ink())
            .whole("part", folder.toString())
            .whole("verdict", ShellCommand.of(environment.command(), merge))
            .toString());
    problem.ifPresent(each -> environment.complain(describe(shard, each)));
    return problem.map(Problem::exitCode).orElse(ExitCode.AS_EXPECTED);
  }

  static String describe(WorkShard shard, Problem problem) {
    return "faultline: shard " + shard + " ended early: " + problem.message();
  }

  @Override
  public void close() throws IOException {
    lock.close();
  }
}
