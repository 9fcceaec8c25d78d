package dev.faultline.cli.shard;

import dev.faultline.campaign.SeedRangeResult;
import dev.faultline.campaign.Seeds;
import dev.faultline.output.support.CliEnvironment;
import dev.faultline.output.support.ShellCommand;
import dev.faultline.scenario.ScenarioException;
import dev.faultline.values.AbbreviatedLists;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.FileVisitOption;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * The parts of all shards of one command, each exactly once.
 *
 * @param all in the order of their shards
 */
public record ShardManifestSet(List<ShardManifestSet.Stored> all) {
  /** Deep enough for the folders that CI systems put around an artifact. */
  private static final int MAX_DEPTH = 8;

  private static final int MAX_NAMED = 10;

  /** A part, and the file that it was read from. */
  public record Stored(Path file, ShardManifest part) {
    /** Returns the error for a part that is well-formed, but that no shard would write. */
    public ScenarioException damaged(String reason) {
      return ShardManifestFile.damaged(file, reason);
    }
  }

  /**
   * Reads the parts in these folders and below them.
   *
   * @throws ScenarioException if a part is missing, duplicated, damaged or of another command
   */
  public static ShardManifestSet read(List<Path> folders, String version) throws IOException {
    SortedMap<Integer, Stored> byIndex = new TreeMap<>();
    for (Path file : find(folders)) {
      Stored stored = new Stored(file, ShardManifestFile.read(file, version));
      if (!byIndex.isEmpty()) {
        requireSamePlan(byIndex.firstEntry().getValue(), stored);
      }
      Stored other = byIndex.putIfAbsent(stored.part.shard().index(), stored);
      if (other != null) {
        throw new ScenarioException(
            file + ": shard " + stored.part.shard() + " is also in " + other.file);
      }
    }
    requireAll(byIndex);
    return new ShardManifestSet(List.copyOf(byIndex.values()));
  }

  /** Returns each file once, even if the folders overlap. */
  private static List<Path> find(List<Path> folders) throws IOException {
    Map<Path, Path> byRealPath = new LinkedHashMap<>();
    for (Path folder : folders) {
      if (!Files.exists(folder)) {
        throw new ScenarioException(folder + ": there is no such folder");
      }
      List<Path> files;
      try (Stream<Path> all = Files.walk(folder, MAX_DEPTH, FileVisitOption.FOLLOW_LINKS)) {
        files = all.filter(file -> file.endsWith(ShardManifestFile.NAME)).sorted().toList();
      } catch (UncheckedIOException e) {
        throw e.getCause();
      }
      if (files.isEmpty()) {
        throw new ScenarioException(
            folder
                + ": expected the output of --shard, but found no "
                + ShardManifestFile.NAME
                + " in it");
      }
      for (Path file : files) {
        byRealPath.putIfAbsent(file.toRealPath(), file);
      }
    }
    return new ArrayList<>(byRealPath.values());
  }

  private static void requireSamePlan(Stored first, Stored next) {
    ShardManifest.Plan one = first.part.plan();
    ShardManifest.Plan other = next.part.plan();
    String difference;
    if (!one.command().equals(other.command())) {
      difference = "it ran `" + text(other) + "`, not `" + text(one) + "`";
    } else if (first.part.shard().count() != next.part.shard().count()) {
      difference =
          "the numbers of shards differ, " + next.part.shard() + " against " + first.part.shard();
    } else if (!one.code().equals(other.code())) {
      difference = "it ran different code, in Faultline or in --classpath";
    } else if (!one.equals(other)) {
      difference = "its scenario or data files had different contents";
    } else {
      return;
    }
    throw new ScenarioException(
        next.file + ": does not belong with " + first.file + ": " + difference);
  }

  private static String text(ShardManifest.Plan plan) {
    return plan.command().stream()
        .filter(word -> !word.equals("--"))
        .map(ShellCommand::quoted)
        .collect(Collectors.joining(" "));
  }

  private static void requireAll(SortedMap<Integer, Stored> byIndex) {
    int count = byIndex.firstEntry().getValue().part.shard().count();
    List<String> missing =
        IntStream.rangeClosed(1, count)
            .filter(index -> !byIndex.containsKey(index))
            .mapToObj(index -> new WorkShard(index, count).toString())
            .toList();
    if (!missing.isEmpty()) {
      throw new ScenarioException(
          "faultline: expected the parts of all "
              + count
              + " shards; missing: "
              + AbbreviatedLists.inLine(missing, MAX_NAMED, String::valueOf));
    }
  }

  public ShardManifest.Plan plan() {
    return all.getFirst().part.plan();
  }

  /** Throws {@link ScenarioException} unless this is the digest of the shards' code. */
  public void requireCode(String digest) {
    if (!plan().code().equals(digest)) {
      throw new ScenarioException(
          all.getFirst().file
              + ": the shards ran different code; use their build of Faultline and their --classpath");
    }
  }

  /** Throws {@link ScenarioException} unless this is the digest of the shards' scenarios. */
  public void requireScenarios(String digest) {
    if (!plan().scenarios().equals(digest)) {
      throw new ScenarioException(
          all.getFirst().file
              + ": a scenario, data file or program of `"
              + text(plan())
              + "` has different contents here");
    }
  }

  /** Returns the ranges of each scenario of a campaign over these seeds, in seed order. */
  public List<List<SeedRangeResult>> ranges(Seeds seeds, int scenarios) {
    for (Stored stored : all) {
      List<Seeds> expected =
          stored
              .part
              .shard()
              .slice(seeds)
              .map(own -> Collections.nCopies(scenarios, own))
              .orElse(List.of());
      if (!stored.part.ranges().stream().map(SeedRangeResult::seeds).toList().equals(expected)) {
        throw stored.damaged("its seeds are not those of shard " + stored.part.shard());
      }
    }
    return IntStream.range(0, scenarios)
        .mapToObj(scenario ->
            all.stream()
                .flatMap(each -> each.part.ranges().stream().skip(scenario).limit(1))
                .toList())
        .toList();
  }

  /** Prints why shards ended early, and returns their exit codes. */
  public List<Integer> reportProblems(CliEnvironment environment) {
    List<Integer> codes = new ArrayList<>();
    for (Stored stored : all) {
      stored
          .part
          .problem()
          .ifPresent(problem -> {
            environment.complain(ShardOutputWriter.describe(stored.part.shard(), problem));
            codes.add(problem.exitCode());
          });
    }
    return codes;
  }
}
