package dev.faultline.spark;

import dev.faultline.spark.shared.RemoteTaskRunner;
import java.io.IOException;
import java.io.Serializable;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.apache.spark.SparkFiles;
import org.apache.spark.TaskContext;
import org.jspecify.annotations.Nullable;
import scala.Function1;
import scala.collection.Iterator;

/**
 * The code of a Spark task: it passes its partition's request to a worker JVM.
 *
 * @param archives the names of the files that have been added to the application so far
 */
record WorkerRequestTask(List<String> archives, List<String> javaOptions)
    implements Function1<Iterator<RemoteTaskRunner.Request>, RemoteTaskRunner.Reply>, Serializable {
  /** Spark offers no other place for what the tasks of an executor share. */
  private static @Nullable WorkerPool pool;

  /** Throws if this executor cannot start a worker. */
  @Override
  public RemoteTaskRunner.Reply apply(Iterator<RemoteTaskRunner.Request> partition) {
    try {
      WorkerPool workers = pool(javaOptions);
      for (String archive : archives) {
        workers.unpack(Path.of(SparkFiles.get(archive)));
      }
      return workers.run(partition.next(), TaskContext.get()::isInterrupted);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  private static synchronized WorkerPool pool(List<String> javaOptions) throws IOException {
    if (pool == null) {
      UnpackedInstallation.requireJdk(Runtime.version(), "an executor");
      // Spark deletes this folder with the application's other files.
      Path root = Path.of(SparkFiles.getRootDirectory()).toAbsolutePath();
      Path folder = Files.createTempDirectory(root, "faultline-");
      pool =
          new WorkerPool(
              UnpackedInstallation.unpack(folder).classPath(), javaOptions, folder.resolve("data"));
      Runtime.getRuntime().addShutdownHook(new Thread(pool::close, "end of workers"));
    }
    return pool;
  }
}
