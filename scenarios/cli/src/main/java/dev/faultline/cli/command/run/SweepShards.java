package dev.faultline.cli.command.run;

import dev.faultline.cli.shard.ShardManifest.Problem;
import dev.faultline.cli.shard.ShardManifestSet;
import dev.faultline.cli.shard.ShardOutputWriter;
import dev.faultline.cli.shard.WorkShard;
import dev.faultline.output.record.OutputFiles;
import dev.faultline.output.support.ExitCode;
import dev.faultline.output.sweep.SweepFolder;
import dev.faultline.sweep.Digest;
import dev.faultline.sweep.Sweep;
import dev.faultline.sweep.SweepRunner;
import dev.faultline.values.NumberFormats;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;

/** The parts of a sweep. Each is a folder with the journals of a slice of the sweep's runs. */
final class SweepShards {
  private SweepShards() {}

  /** Returns a digest of all runs, whose first seed may come from the scenario file. */
  static String digest(Sweep sweep) {
    Digest digest = new Digest();
    sweep.points().forEach(point -> digest.add(point.key(sweep.seeds().first())));
    return digest.finish();
  }

  static String summary(WorkShard shard, Sweep sweep, long done, long size) {
    String runs = NumberFormats.count(done) + " of " + NumberFormats.count(size, "run");
    return "shard " + shard + "  " + sweep.name() + "  " + runs + "\n";
  }

  /** Returns why a shard did not finish its runs, if it did not. */
  static Optional<Problem> problem(
      SweepRunner runner, boolean isComplete, Function<Sweep.Run, String> replay) {
    if (runner.failed().isPresent()) {
      SweepRunner.Failed failed = runner.failed().get();
      String what = "seed " + failed.run().seed() + " could not be run: " + failed.error().thrown();
      return Optional.of(
          new Problem(what + "; replay: " + replay.apply(failed.run()), ExitCode.INTERNAL_ERROR));
    }
    return runner
        .unended()
        .map(stuck ->
            new Problem(
                stuck.hang().describe() + "; replay: " + replay.apply(stuck.run()),
                ExitCode.NOT_AS_EXPECTED))
        .or(() -> isComplete ? Optional.empty() : Optional.of(ShardOutputWriter.UNFINISHED));
  }

  /** Returns the folders of the parts, after checking that they hold this sweep's runs. */
  static List<SweepFolder> folders(ShardManifestSet parts, Sweep sweep) throws IOException {
    parts.requireScenarios(digest(sweep));
    List<Sweep.Run> runs = sweep.runs();
    List<SweepFolder> folders = new ArrayList<>();
    for (ShardManifestSet.Stored stored : parts.all()) {
      SweepFolder folder =
          new SweepFolder(stored.file().resolveSibling(""), OutputFiles.withNotesOnStandardError());
      if (stored.part().problem().isEmpty() && !folder.hasAll(stored.part().shard().slice(runs))) {
        throw stored.damaged(
            "the file runs.journal in its folder is incomplete; copy the shard's whole folder");
      }
      folders.add(folder);
    }
    return folders;
  }
}
