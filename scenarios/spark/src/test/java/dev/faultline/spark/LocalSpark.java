package dev.faultline.spark;

import java.io.BufferedReader;
import java.io.File;
import java.io.IOException;
import java.io.Writer;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.apache.spark.launcher.JavaModuleOptions;

/** A standalone Spark cluster of real processes on the loopback interface. */
final class LocalSpark implements AutoCloseable {
  static final String HOST = "127.0.0.1";
  static final Path JDK = Path.of(System.getProperty("java.home"));
  static final Path ROOT = Path.of(System.getProperty("faultline.root"));
  static final Path JAR = ROOT.resolve("scenarios/spark/target/faultline-spark.jar");

  /** Lets short-lived JVMs start with little CPU time. */
  static final String QUICK = "-XX:TieredStopAtLevel=1 -XX:+UseSerialGC";

  private static final Path HOME =
      JAR.resolveSibling("spark-" + System.getProperty("faultline.spark.version"));

  private final Path folder;
  private final List<Process> processes = new ArrayList<>();
  private final String url;

  /** Starts the master. */
  LocalSpark(Path folder) throws IOException {
    this.folder = folder;
    int port;
    try (ServerSocket free = listen()) {
      port = free.getLocalPort();
    }
    this.url = "spark://" + HOST + ":" + port;
    start("master.Master", "elected leader", "--port", Integer.toString(port));
  }

  static ServerSocket listen() throws IOException {
    return new ServerSocket(0, 10, InetAddress.getLoopbackAddress());
  }

  String url() {
    return url;
  }

  /** Starts a worker with one core, and returns once the master knows it. */
  Process startWorker() throws IOException {
    String work = Files.createTempDirectory(folder, "worker").toString();
    return start(
        "worker.Worker",
        "Successfully registered",
        "--cores",
        "1",
        "--memory",
        "1g",
        "--work-dir",
        work,
        url);
  }

  private Process start(String daemon, String ready, String... arguments) throws IOException {
    List<String> words = new ArrayList<>(List.of(QUICK.split(" ")));
    words.addAll(List.of("-Xmx256m", "-Dspark.master.rest.enabled=false"));
    words.addAll(List.of("org.apache.spark.deploy." + daemon, "--host", HOST, "--webui-port", "0"));
    words.addAll(List.of(arguments));
    Process process = java(JDK, folder, words).redirectErrorStream(true).start();
    processes.add(process);
    BufferedReader log = process.inputReader();
    StringBuilder seen = new StringBuilder();
    while (seen.indexOf(ready) < 0) {
      String line = log.readLine();
      if (line == null) {
        throw new IOException(daemon + " did not start:\n" + seen);
      }
      seen.append(line).append('\n');
    }
    Thread.ofPlatform().daemon().start(() -> discard(log));
    return process;
  }

  private static void discard(BufferedReader log) {
    try {
      log.transferTo(Writer.nullWriter());
    } catch (IOException killed) {
      // There is nothing more to read.
    }
  }

  /**
   * Returns the command that {@code spark-submit} runs for the packaged jar.
   *
   * @param javaOptions of the driver
   * @param settings values of {@code --conf}
   */
  static ProcessBuilder submit(
      Path jdk,
      Path folder,
      String master,
      String javaOptions,
      List<String> settings,
      List<String> command)
      throws IOException {
    List<String> words = new ArrayList<>(List.of(javaOptions.split(" ")));
    words.addAll(List.of("org.apache.spark.deploy.SparkSubmit", "--master", master));
    Stream.concat(
            Stream.of(
                "spark.ui.enabled=false",
                "spark.driver.host=" + HOST,
                "spark.driver.bindAddress=" + HOST),
            settings.stream())
        .forEach(setting -> words.addAll(List.of("--conf", setting)));
    words.add(JAR.toString());
    words.addAll(command);
    return java(jdk, folder, words);
  }

  private static ProcessBuilder java(Path jdk, Path folder, List<String> words) throws IOException {
    List<String> command = new ArrayList<>(List.of(jdk.resolve("bin/java").toString()));
    command.addAll(List.of(JavaModuleOptions.defaultModuleOptions().split(" ")));
    // Spark's core does not need it, and the JVM would warn of it.
    command.remove("--add-modules=jdk.incubator.vector");
    command.add("-Djava.io.tmpdir=" + Files.createDirectories(folder.resolve("tmp")));
    command.addAll(List.of("-cp", HOME.resolve("jars") + File.separator + "*"));
    command.addAll(words);
    ProcessBuilder builder = new ProcessBuilder(command).directory(folder.toFile());
    Map<String, String> variables = builder.environment();
    variables.keySet().removeIf(name -> name.startsWith("SPARK_") || name.startsWith("GITHUB_"));
    variables.put("JAVA_HOME", jdk.toString());
    variables.put("SPARK_HOME", HOME.toString());
    variables.put("SPARK_SCALA_VERSION", "2.13");
    variables.put("SPARK_LOCAL_IP", HOST);
    variables.put("SPARK_LOCAL_HOSTNAME", HOST);
    return builder;
  }

  /** Kills a process and all that it started, as the failure of their machine would. */
  static void kill(Process process) {
    List<ProcessHandle> started = process.descendants().toList();
    process.destroyForcibly();
    started.forEach(ProcessHandle::destroyForcibly);
    process.onExit().join();
  }

  @Override
  public void close() {
    processes.reversed().forEach(LocalSpark::kill);
  }
}
