package dev.faultline.cli.command.find;

import dev.faultline.campaign.SeedRangeResult;
import dev.faultline.campaign.Seeds;
import dev.faultline.campaign.fuzz.FuzzCampaign;
import dev.faultline.campaign.fuzz.FuzzPlan;
import dev.faultline.campaign.fuzz.OwnSeedRun;
import dev.faultline.cli.shard.ShardManifest.Problem;
import dev.faultline.cli.shard.ShardOutputWriter;
import dev.faultline.cli.shard.WorkShard;
import dev.faultline.output.support.CliEnvironment;
import dev.faultline.output.support.ExitCode;
import dev.faultline.output.terminal.TerminalStyle;
import dev.faultline.scenario.Scenario;
import dev.faultline.values.NumberFormats;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;

/** One shard of {@code fuzz}: runs its seeds of each scenario, and keeps its part up to date. */
final class FuzzShardRunner extends TerminalFuzzListener {
  private final WorkShard shard;
  private final ShardOutputWriter writer;
  private final List<SeedRangeResult> ranges = new ArrayList<>();
  private int finished;
  private Optional<Problem> problem = Optional.empty();

  /** Writes a part without results, which replaces any earlier one. */
  FuzzShardRunner(
      CliEnvironment environment,
      WorkShard shard,
      ShardOutputWriter writer,
      Seeds all,
      int scenarios)
      throws IOException {
    super(environment);
    this.shard = shard;
    this.writer = writer;
    shard
        .slice(all)
        .ifPresent(seeds ->
            ranges.addAll(Collections.nCopies(scenarios, SeedRangeResult.unstarted(seeds))));
    writer.checkpoint(ranges);
  }

  /** Runs the shard's seeds of the next scenario, and returns whether another one may follow. */
  boolean run(FuzzPlan plan) throws IOException {
    beginScenario(plan.scenario());
    if (ranges.isEmpty()) {
      environment.print("shard " + shard + "  no seeds: there are fewer seeds than shards\n");
      return false;
    }
    Seeds seeds = ranges.get(finished).seeds();
    SeedRangeResult range;
    try {
      // The merge runs that seed again, and reports it.
      range =
          OwnSeedRun.of(plan, environment::isCancelled).filter(OwnSeedRun::endsCampaign).isPresent()
              ? SeedRangeResult.empty(seeds, SeedRangeResult.End.ENOUGH_FAILURES, Optional.empty())
              : FuzzCampaign.runRange(plan, seeds, this, this::checkpoint);
      checkpoint(range);
    } catch (UncheckedIOException e) {
      throw e.getCause();
    }
    finished++;
    environment.print(summary(plan.scenario(), range));
    problem = problem.or(() -> problem(plan.scenario().name(), range));
    return range.end() != SeedRangeResult.End.UNFINISHED;
  }

  int finish(List<String> localArguments) throws IOException {
    return writer.finish(ranges, problem, environment, localArguments);
  }

  private void checkpoint(SeedRangeResult range) {
    ranges.set(finished, range);
    try {
      writer.checkpoint(ranges);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  private String summary(Scenario scenario, SeedRangeResult range) {
    TerminalStyle ink = environment.ink();
    String seeds = range.seeds().first() + ".." + range.seeds().last();
    String ran = NumberFormats.count(range.counts().total(), "seed") + " of " + seeds;
    String failed = NumberFormats.count(range.counts().failed()) + " failed";
    String end = range.end() == SeedRangeResult.End.TIME_UP ? "; time limit reached" : "";
    String result =
        range.end() == SeedRangeResult.End.ENOUGH_FAILURES
            ? OwnSeedRun.name(scenario) + " failed, so no other seed ran"
            : ran + " in " + NumberFormats.span(range.wallNanos()) + " · " + failed + end;
    return ink.legible("shard " + shard + "  " + ink.strong(scenario.name()) + "  " + result)
        + "\n";
  }

  private static Optional<Problem> problem(String scenario, SeedRangeResult range) {
    if (range.end() == SeedRangeResult.End.UNFINISHED) {
      return Optional.of(ShardOutputWriter.UNFINISHED);
    }
    return range
        .abort()
        .map(abort ->
            new Problem(
                scenario + ": " + abort.message(),
                abort.hang().isPresent() ? ExitCode.NOT_AS_EXPECTED : ExitCode.INTERNAL_ERROR));
  }
}
