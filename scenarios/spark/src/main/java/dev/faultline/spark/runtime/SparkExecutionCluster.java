package dev.faultline.spark.runtime;

import dev.faultline.campaign.Seeds;
import dev.faultline.campaign.fuzz.FuzzListener;
import dev.faultline.campaign.fuzz.FuzzPlan;
import dev.faultline.cli.shard.RemoteExecutionCluster;
import dev.faultline.output.support.ClassPathOption;
import dev.faultline.output.support.CliEnvironment;
import dev.faultline.output.sweep.CodeDigest;
import dev.faultline.output.sweep.SweepFolder;
import dev.faultline.scenario.Protocols;
import dev.faultline.scenario.Scenario;
import dev.faultline.scenario.file.ScenarioWriter;
import dev.faultline.spark.shared.RemoteTaskRunner;
import dev.faultline.spark.shared.ZipArchives;
import dev.faultline.sweep.Sweep;
import java.io.File;
import java.io.IOException;
import java.io.InterruptedIOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.FileVisitOption;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import java.util.stream.Stream;
import java.util.zip.ZipEntry;
import java.util.zip.ZipOutputStream;

/**
 * Ships the class path and the scenarios of a command, and runs its ranges as tasks. A scenario
 * travels as printed text, which includes its overrides and the values of its data files.
 */
final class SparkExecutionCluster implements RemoteExecutionCluster {
  private static final long POLL_MILLIS = 100;

  private final RemoteTaskRunner tasks;
  private final Path folder;
  private final CliEnvironment environment;
  private final List<String> classPath = new ArrayList<>();
  private Optional<IOException> failure = Optional.empty();
  private int archives;

  /** Takes a folder for temporary files. */
  SparkExecutionCluster(RemoteTaskRunner tasks, Path folder, CliEnvironment environment) {
    this.tasks = tasks;
    this.folder = folder;
    this.environment = environment;
  }

  @Override
  public void connect(ClassPathOption option) throws IOException {
    tasks.connect();
    ship(zip -> {
      for (Path entry : CodeDigest.withLibraries(option.path())) {
        String name = "classpath/" + classPath.size() + (Files.isDirectory(entry) ? "" : ".jar");
        classPath.add(name);
        copy(entry, name, zip);
      }
    });
    awaitWorker();
  }

  private static void copy(Path entry, String name, ZipOutputStream zip) throws IOException {
    try (Stream<Path> all = Files.walk(entry, FileVisitOption.FOLLOW_LINKS)) {
      for (Path file : all.filter(Files::isRegularFile).toList()) {
        String below = entry.relativize(file).toString().replace(File.separatorChar, '/');
        zip.putNextEntry(new ZipEntry(below.isEmpty() ? name : name + "/" + below));
        Files.copy(file, zip);
      }
    } catch (UncheckedIOException e) {
      throw e.getCause();
    }
  }

  /** Runs a request without work, so that an unusable cluster fails before anything is written. */
  private void awaitWorker() throws IOException {
    BlockingQueue<RemoteTaskRunner.Reply> replies = new LinkedBlockingQueue<>();
    WorkerRequest none = new WorkerRequest(classPath, 1, Optional.empty(), List.of());
    tasks.submit(
        List.of(new RemoteTaskRunner.Request(none.toJson(), false)),
        (index, reply) -> replies.add(reply));
    RemoteTaskRunner.Reply reply = null;
    try {
      while (reply == null) {
        reply = replies.poll(POLL_MILLIS, TimeUnit.MILLISECONDS);
        tasks.slots();
      }
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw new InterruptedIOException("interrupted");
    }
    Optional<String> error =
        switch (reply.status()) {
          case ANSWERED -> WorkerResponse.parse(reply.text()).error();
          case JVM_LOST, EXECUTOR_LOST -> Optional.of("the first task failed: " + reply.text());
          case FAILED -> Optional.of(reply.text());
        };
    if (error.isPresent()) {
      throw new IOException(error.get());
    }
  }

  @Override
  public Campaign fuzz(FuzzPlan plan, FuzzListener listener) throws IOException {
    String scenario = "campaign-" + archives + ".yaml";
    ship(zip -> print(plan.scenario(), plan.protocols(), scenario, zip));
    boolean listsFailures = plan.settings().stopAfter().isPresent();
    Function<Seeds, WorkerRequest> work =
        seeds ->
            new WorkerRequest(
                classPath,
                plan.settings().hangTimeout().toNanos(),
                Optional.of(
                    new WorkerRequest.CampaignRange(
                        scenario, seeds, plan.strategy(), plan.beyondBudget(), listsFailures)),
                List.of());
    try (CampaignSeedRanges ranges =
        new CampaignSeedRanges(tasks, plan, listener, environment, work)) {
      Campaign campaign = ranges.merge();
      failure = ranges.failure();
      return campaign;
    }
  }

  @Override
  public void sweep(
      Sweep sweep,
      List<Sweep.Run> runs,
      Protocols protocols,
      Duration hangTimeout,
      SweepListener listener)
      throws IOException {
    Map<String, Scenario> scenarios = new LinkedHashMap<>();
    runs.forEach(run -> scenarios.putIfAbsent(file(run), run.point().scenario()));
    try {
      ship(zip -> {
        for (Map.Entry<String, Scenario> each : scenarios.entrySet()) {
          print(each.getValue(), protocols, each.getKey(), zip);
        }
      });
    } catch (IOException e) {
      failure = Optional.of(e);
      return;
    }
    Function<List<Sweep.Run>, WorkerRequest> work =
        range ->
            new WorkerRequest(
                classPath,
                hangTimeout.toNanos(),
                Optional.empty(),
                range.stream()
                    .map(run ->
                        new WorkerRequest.SweepRun(
                            file(run), run.seed(), SweepFolder.isCharted(sweep, run)))
                    .toList());
    failure = new SweepRunRanges(runs, environment, work).run(tasks, listener);
  }

  private static String file(Sweep.Run run) {
    return "point-" + run.point().digest() + ".yaml";
  }

  private static void print(
      Scenario scenario, Protocols protocols, String name, ZipOutputStream zip) throws IOException {
    zip.putNextEntry(new ZipEntry(name));
    zip.write(
        new ScenarioWriter(protocols).printWithSecrets(scenario).getBytes(StandardCharsets.UTF_8));
  }

  private void ship(ZipArchives.Contents contents) throws IOException {
    Path zip = folder.resolve("faultline-" + archives++ + ".zip");
    ZipArchives.write(zip, contents);
    tasks.ship(zip);
  }

  @Override
  public void rethrow() throws IOException {
    if (failure.isPresent()) {
      throw failure.get();
    }
  }
}
