package dev.faultline.spark;

import dev.faultline.spark.shared.RemoteTaskRunner;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Objects;
import org.apache.commons.io.file.PathUtils;
import org.jspecify.annotations.Nullable;

/**
 * The entry point for {@code spark-submit}. It unpacks Faultline from the jar, and runs the command
 * in a class loader of its own, so that the libraries of Faultline and Spark cannot conflict.
 */
public final class SparkMain {
  private static final int BAD_INPUT = 64;
  private static final int INTERNAL_ERROR = 70;
  private static final String DRIVER = "dev.faultline.spark.runtime.Driver";

  private SparkMain() {}

  /** Runs a command and ends the process with its exit code. */
  public static void main(String[] arguments) {
    try {
      UnpackedInstallation.requireJdk(Runtime.version(), "the driver");
      requireSpark();
      run(new SparkTaskRunner(SparkSettings.read()), arguments);
    } catch (IllegalArgumentException e) {
      exit(e.getMessage(), BAD_INPUT);
    } catch (IOException e) {
      exit(e.getMessage(), INTERNAL_ERROR);
    } catch (ReflectiveOperationException e) {
      exit("cannot start: " + Objects.requireNonNullElse(e.getCause(), e), INTERNAL_ERROR);
    }
  }

  private static void requireSpark() {
    if (SparkMain.class.getResource("/org/apache/spark/SparkContext.class") == null) {
      throw new IllegalArgumentException("this program must be started by spark-submit");
    }
  }

  private static void run(RemoteTaskRunner tasks, String[] arguments)
      throws IOException, ReflectiveOperationException {
    Path folder = Files.createTempDirectory("faultline-spark-");
    Runtime.getRuntime().addShutdownHook(new Thread(() -> delete(folder), "cleanup"));
    UnpackedInstallation faultline = UnpackedInstallation.unpack(folder);
    // The determinism canary starts a second JVM with this class path.
    System.setProperty("java.class.path", faultline.classPath());
    System.setProperty("faultline.library", faultline.library().toString());
    ClassLoader loader = faultline.newClassLoader();
    Thread.currentThread().setContextClassLoader(loader);
    loader
        .loadClass(DRIVER)
        .getMethod("run", RemoteTaskRunner.class, Path.class, String[].class)
        .invoke(null, tasks, folder, arguments);
  }

  private static void delete(Path folder) {
    try {
      PathUtils.deleteDirectory(folder);
    } catch (IOException e) {
      System.err.println("faultline: warning: cannot delete " + folder);
    }
  }

  private static void exit(@Nullable String reason, int code) {
    System.err.println("faultline: " + reason);
    System.exit(code);
  }
}
