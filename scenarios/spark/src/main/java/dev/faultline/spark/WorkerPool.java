package dev.faultline.spark;

import dev.faultline.spark.shared.RemoteTaskRunner;
import dev.faultline.spark.shared.ZipArchives;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.BooleanSupplier;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * The worker JVMs of one executor. Its tasks share one, and so its compiled code, until that JVM
 * ends or becomes unusable.
 */
final class WorkerPool {
  private static final String WORKER = "dev.faultline.spark.runtime.Worker";
  private static final Pattern COLLECTOR = Pattern.compile("-XX:\\+Use\\w+GC");

  private final List<String> command = new ArrayList<>();
  private final Path data;
  private final Set<Path> unpacked = new HashSet<>();
  private final Set<WorkerProcess> started = ConcurrentHashMap.newKeySet();
  private @Nullable WorkerProcess shared;

  /**
   * @param javaOptions override the defaults, which include a heap as large as this JVM's
   * @param data the folder for the files that travel with the job
   */
  WorkerPool(String classPath, List<String> javaOptions, Path data) {
    this.data = data;
    command.add(Path.of(System.getProperty("java.home"), "bin", "java").toString());
    command.addAll(List.of("-XX:-UsePerfData", "-Dslf4j.internal.verbosity=ERROR"));
    command.add("-Xmx" + (Runtime.getRuntime().maxMemory() >> 20) + "m");
    if (javaOptions.stream().noneMatch(COLLECTOR.asMatchPredicate())) {
      command.add("-XX:+UseParallelGC");
    }
    command.addAll(javaOptions);
    command.addAll(List.of("-cp", classPath, WORKER, data.toString()));
  }

  /** Unpacks an archive into the data folder, unless that has been done. */
  synchronized void unpack(Path archive) throws IOException {
    if (!unpacked.contains(archive)) {
      ZipArchives.unpack(archive, "", data);
      unpacked.add(archive);
    }
  }

  /**
   * Runs a request and waits for its reply.
   *
   * @throws IOException if no worker JVM can be started, or the request was cancelled
   */
  RemoteTaskRunner.Reply run(RemoteTaskRunner.Request request, BooleanSupplier cancelled)
      throws IOException {
    if (!request.needsOwnJvm()) {
      return sendToShared(request).await(cancelled);
    }
    WorkerProcess own = start();
    WorkerProcess.Call call = own.send(request.text());
    own.retire();
    return call.await(cancelled);
  }

  private synchronized WorkerProcess.Call sendToShared(RemoteTaskRunner.Request request)
      throws IOException {
    if (shared == null || shared.isRetired()) {
      shared = start();
    }
    return shared.send(request.text());
  }

  private WorkerProcess start() throws IOException {
    started.removeIf(worker -> !worker.isAlive());
    WorkerProcess worker = WorkerProcess.start(command);
    started.add(worker);
    return worker;
  }

  /** Kills all worker JVMs. It takes no lock, because a task may be blocked by one of them. */
  void close() {
    started.forEach(WorkerProcess::kill);
  }
}
