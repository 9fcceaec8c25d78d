package dev.faultline.protocols.mapreduce.job;

import dev.faultline.random.Distribution;
import dev.faultline.values.DataSize;
import dev.faultline.values.UnknownWordException;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.BiFunction;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** Validates the stages of a job and sorts them topologically. */
final class JobPlanner {
  private static final double MAX_STAGE_BYTES = 1e15;
  private static final long MAX_INPUT_RECORDS = RecordBuffer.MAX_RECORDS / 2;
  private static final long MAX_SHUFFLE_PAIRS = 100_000_000;

  private final JobSettings job;
  private final long blockBytes;
  private final long blocks;
  private final BiFunction<String, String, MapReduceJob> functionByPathAndName;
  private final List<StageSettings> declared;
  private final List<String> names;
  private final Map<String, Stage> planned = new LinkedHashMap<>();

  /** The stages whose parents are being planned; each reads the next. */
  private final List<String> visiting = new ArrayList<>();

  JobPlanner(
      JobSettings job,
      long blockBytes,
      int workers,
      BiFunction<String, String, MapReduceJob> functionByPathAndName) {
    this.job = job;
    this.blockBytes = blockBytes;
    this.blocks =
        job.input().map(size -> Math.ceilDiv(size.bytes(), blockBytes)).orElse((long) workers);
    this.functionByPathAndName = functionByPathAndName;
    this.declared = job.stagesInEffect();
    this.names = declared.stream().map(StageSettings::name).toList();
  }

  List<Stage> plan() {
    if (blocks > JobSettings.MAX_TASKS) {
      throw new IllegalArgumentException(
          "job.input: expected at most "
              + JobSettings.MAX_TASKS
              + " blocks, got "
              + blocks
              + " of "
              + new DataSize(blockBytes));
    }
    if (blocks * job.recordsPerBlock() > MAX_INPUT_RECORDS) {
      throw new IllegalArgumentException(
          "job.recordsPerBlock: expected at most "
              + MAX_INPUT_RECORDS
              + " records in all blocks, got "
              + blocks * job.recordsPerBlock());
    }
    IntStream.range(0, names.size()).forEach(this::checkName);
    declared.forEach(this::checkSources);
    names.forEach(this::stage);
    List<String> unread = new ArrayList<>(names);
    declared.forEach(stage -> unread.removeAll(stage.from()));
    if (unread.size() > 1) {
      throw new IllegalArgumentException(
          "job.stages: expected exactly one final stage (one that no other stage reads), got "
              + String.join(" and ", unread));
    }
    int tasks = planned.values().stream().mapToInt(Stage::tasks).sum();
    if (tasks > 2 * JobSettings.MAX_TASKS) {
      throw new IllegalArgumentException(
          "job.stages: expected at most "
              + 2 * JobSettings.MAX_TASKS
              + " tasks in all stages, got "
              + tasks);
    }
    return List.copyOf(planned.values());
  }

  private void checkName(int position) {
    String name = names.get(position);
    String path = "job.stages[" + position + "].name";
    StageSettings.requireName(path, name);
    if (name.equals(StageSettings.INPUT) || names.indexOf(name) < position) {
      throw new IllegalArgumentException(
          path
              + ": expected a name that differs from 'input' and from the names of other stages, got '"
              + name
              + "'");
    }
  }

  private void checkSources(StageSettings stage) {
    List<String> from = stage.from();
    if (from.isEmpty()) {
      throw invalid(
          stage,
          "from",
          "the stage " + stage.name() + " has no input; expected [input] or names of stages");
    }
    for (String source : from) {
      if (!source.equals(StageSettings.INPUT) && !names.contains(source)) {
        throw new UnknownWordException(
            path(stage, "from"),
            source,
            Stream.concat(Stream.of(StageSettings.INPUT), names.stream()).toList());
      }
      if (from.indexOf(source) != from.lastIndexOf(source)) {
        throw invalid(stage, "from", "expected each name once, got " + from);
      }
    }
    if (stage.dependency() == StageDependency.INPUT && from.size() > 1) {
      throw invalid(stage, "from", "expected either [input] or names of stages, got " + from);
    }
    if (stage.dependency() != StageDependency.SHUFFLE && stage.tasks().isPresent()) {
      throw invalid(
          stage,
          "tasks",
          "can be set only for a stage that reads a shuffle; this stage has a task for each block or partition that it reads");
    }
  }

  private Stage stage(String name) {
    Stage known = planned.get(name);
    if (known != null) {
      return known;
    }
    StageSettings settings = declared.get(names.indexOf(name));
    List<Stage> parents = parents(settings);
    int tasks = tasks(settings, parents);
    long bytes =
        parents.isEmpty()
            ? blockBytes
            : parents.stream().mapToLong(parent -> parent.outputBytes() * parent.tasks()).sum()
                / tasks;
    MapReduceJob function =
        functionByPathAndName.apply(
            settings.function().isPresent() ? path(settings, "function") : "job.function",
            settings.function().orElse(job.function()));
    Stage stage =
        new Stage(
            settings,
            List.copyOf(planned.values()),
            parents,
            tasks,
            function,
            new Stage.Input(bytes, job.recordsPerBlock()));
    if ((double) stage.outputBytes() * tasks > MAX_STAGE_BYTES) {
      throw invalid(settings, "outputRatio", "expected at most 1PB of output from a stage");
    }
    if (stage.processingNanos() > Distribution.MAX_NANOS) {
      throw invalid(settings, "rate", "expected a rate at which a task takes at most 1000h");
    }
    planned.put(name, stage);
    return stage;
  }

  private List<Stage> parents(StageSettings stage) {
    if (stage.dependency() == StageDependency.INPUT) {
      return List.of();
    }
    int start = visiting.indexOf(stage.name());
    visiting.add(stage.name());
    if (start >= 0) {
      throw invalid(
          stage,
          "from",
          "expected no cycle of stages, but "
              + stage.name()
              + " reads "
              + String.join(", which reads ", visiting.subList(start + 1, visiting.size())));
    }
    List<Stage> parents = stage.from().stream().map(this::stage).toList();
    visiting.removeLast();
    return parents;
  }

  private int tasks(StageSettings stage, List<Stage> parents) {
    return switch (stage.dependency()) {
      case INPUT -> (int) blocks;
      case NARROW -> {
        List<Integer> counts = parents.stream().map(Stage::tasks).distinct().toList();
        if (counts.size() > 1) {
          throw invalid(
              stage,
              "narrow",
              "a narrow stage must read stages that have the same number of tasks, got " + counts);
        }
        yield counts.getFirst();
      }
      case SHUFFLE -> {
        int tasks = stage.tasks().orElse(job.reduces());
        long sources = parents.stream().mapToLong(Stage::tasks).sum();
        long most = Math.min(JobSettings.MAX_TASKS, MAX_SHUFFLE_PAIRS / sources);
        if (tasks < 1 || tasks > most) {
          throw new IllegalArgumentException(
              (stage.tasks().isPresent() ? path(stage, "tasks") : "job." + JobSettings.REDUCES)
                  + ": expected 1 to "
                  + most
                  + " for a shuffle from "
                  + sources
                  + " tasks, got "
                  + tasks);
        }
        yield tasks;
      }
    };
  }

  private IllegalArgumentException invalid(StageSettings stage, String key, String problem) {
    return new IllegalArgumentException(path(stage, key) + ": " + problem);
  }

  private String path(StageSettings stage, String key) {
    return "job."
        + (job.stages().isEmpty() ? stage.name() : "stages[" + names.indexOf(stage.name()) + "]")
        + "."
        + key;
  }
}
