package dev.faultline.program.launcher;

import com.samskivert.mustache.Mustache;
import dev.faultline.program.bridge.InstrumentationHooks;
import dev.faultline.program.rewrite.RewrittenClassCache;
import dev.faultline.program.runtime.EnvironmentInterceptors;
import dev.faultline.program.server.ServerWorkspace;
import dev.faultline.program.worker.JdkPatcherMain;
import dev.faultline.simulation.loading.CoreModules;
import dev.faultline.trace.CallSite;
import dev.faultline.values.Hash;
import java.io.File;
import java.io.IOException;
import java.io.InputStream;
import java.net.URI;
import java.nio.channels.FileChannel;
import java.nio.charset.StandardCharsets;
import java.nio.file.FileSystems;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.StandardOpenOption;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import java.util.zip.CRC32;
import org.HdrHistogram.Histogram;
import org.objectweb.asm.ClassReader;
import org.objectweb.asm.tree.ClassNode;

/** The JDK for workers, whose rewritten classes are cached on the user's machine. */
public final class PatchedJdk {

  private static final int FEATURE = 25;

  /** Named, not imported, because it runs simulations and so depends on this package. */
  private static final String WORKER_MAIN = "dev.faultline.program.main.WorkerMain";

  private static final List<String> OPTIONS =
      List.of(
          "-XX:+UseSerialGC",
          "-XX:TieredStopAtLevel=1",
          "-XX:ReservedCodeCacheSize=240m",
          // The main loops of threads are slow to suspend while they are interpreted.
          "-XX:Tier3BackEdgeThreshold=3000",
          "-XX:+UseTransparentHugePages",
          // The slow paths of hooks would multiply the size of compiled code.
          "-XX:CompileCommand=quiet",
          "-XX:CompileCommand=dontinline,*GuestProcessBridge::*",
          "-Xms256m",
          "-Xmx2g",
          "-XX:-ShrinkHeapInSteps",
          "-XX:MetaspaceSize=256m",
          "-XX:+ExitOnOutOfMemoryError",
          // The table grows too late for a program with ten thousand classes.
          "-XX:+UnlockExperimentalVMOptions",
          "-XX:SymbolTableSize=524288",
          "-XX:-UsePerfData",
          "-Xshare:off",
          // Standard output carries the responses, and a crash must leave no file.
          "-Xlog:disable",
          "-XX:+DisplayVMOutputToStderr",
          "-XX:+ErrorFileToStderr",
          "-XX:-CreateCoredumpOnCrash",
          // Rewritten classes have no stack map frames.
          "-XX:+UnlockDiagnosticVMOptions",
          "-XX:-BytecodeVerificationRemote",
          // Neither addresses, the compiler nor the garbage collector may show in a run.
          "-XX:hashCode=2",
          "-XX:-OmitStackTraceInFastThrow",
          "--finalization=disabled",
          "-XX:ActiveProcessorCount=2",
          "-Djdk.trackAllThreads=false",
          // The JDK's idle pollers would otherwise be virtual threads on a guest's scheduler.
          "-Djdk.pollerMode=SYSTEM_THREADS",
          "-Djdk.net.hosts.file=/dev/null",
          "-Djava.net.preferIPv4Stack=true",
          "-Djava.awt.headless=true",
          "-Duser.language=en",
          "-Duser.country=US",
          "-Duser.timezone=UTC",
          "--sun-misc-unsafe-memory-access=allow",
          "--enable-native-access=ALL-UNNAMED");

  private static final Path HOME = Path.of(System.getProperty("java.home"));

  /** The code that a worker runs. */
  private static final List<Path> CODE =
      CoreModules.and(
              PatchedJdk.class, ClassReader.class, ClassNode.class, Mustache.class, Histogram.class)
          .map(PatchedJdk::location)
          .distinct()
          .toList();

  /** The class files that decide how the JDK is rewritten. */
  private static final Pattern PATCHER =
      Pattern.compile("/((bridge|rewrite)/[^/]*|JdkPatcherMain)\\.class$");

  private final Path patches;

  private PatchedJdk(Path patches) {
    this.patches = patches;
  }

  /** Returns why programs cannot run here, if so. */
  public static Optional<String> problem() {
    int feature = Runtime.version().feature();
    String system = System.getProperty("os.name");
    return feature == FEATURE && system.equals("Linux")
        ? JdkPatchCache.ofUser().problem()
        : Optional.of(
            "programs need JDK "
                + FEATURE
                + " on Linux, and this is JDK "
                + feature
                + " on "
                + system
                + (system.equals("Linux") ? "; set JAVA_HOME to a JDK " + FEATURE : ""));
  }

  /** Rewrites the JDK's classes, unless the cache has them. */
  static PatchedJdk prepare() throws IOException {
    Path cache = JdkPatchCache.ofUser().folder();
    Path patches =
        Files.createDirectories(cache).resolve("jdk-" + Runtime.version() + "-" + digest());
    try (FileChannel lock =
        FileChannel.open(
            cache.resolve("jdk.lock"), StandardOpenOption.CREATE, StandardOpenOption.WRITE)) {
      if (!Files.isDirectory(patches)) {
        lock.lock();
      }
      if (!Files.isDirectory(patches)) {
        Path partial = Files.createDirectories(cache.resolve("jdk-partial"));
        patch(partial);
        Files.move(partial, patches, StandardCopyOption.ATOMIC_MOVE);
      }
    }
    JdkPatchCache.ofUser().use(patches);
    return new PatchedJdk(patches);
  }

  private static void patch(Path folder) throws IOException {
    ProcessBuilder builder =
        java(
            List.of("-XX:+UseSerialGC", "-XX:TieredStopAtLevel=1"), JdkPatcherMain.class.getName());
    builder.command().add(folder.toString());
    Process patcher = builder.redirectErrorStream(true).start();
    String output = new String(patcher.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
    if (exitStatus(patcher) != 0) {
      throw new IOException("cannot patch the JDK in " + HOME + ": " + output.strip());
    }
  }

  private static int exitStatus(Process process) throws IOException {
    try {
      return process.waitFor();
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw new IOException("interrupted", e);
    }
  }

  /** Identifies the JDK and the code that rewrites it. */
  private static String digest() throws IOException {
    CRC32 digest = new CRC32();
    digest.update(
        (HOME + " " + Files.size(HOME.resolve("lib/modules"))).getBytes(StandardCharsets.UTF_8));
    digest.update(JdkPatcherMain.hooks().getBytes(StandardCharsets.UTF_8));
    // The folder also holds rewritten classes of guests, which these take part in.
    digest.update(
        String.valueOf(location(ClassReader.class).getFileName()).getBytes(StandardCharsets.UTF_8));
    for (Class<?> type : List.of(CallSite.class, Hash.class)) {
      try (InputStream in = type.getResourceAsStream(type.getSimpleName() + ".class")) {
        digest.update(Objects.requireNonNull(in).readAllBytes());
      }
    }
    Path code = location(PatchedJdk.class);
    try (java.nio.file.FileSystem jar =
            Files.isDirectory(code) ? null : FileSystems.newFileSystem(code);
        Stream<Path> files = Files.walk(jar == null ? code : jar.getPath("/"))) {
      for (Path file :
          files.filter(each -> PATCHER.matcher(each.toString()).find()).sorted().toList()) {
        digest.update(Files.readAllBytes(file));
      }
    }
    return Long.toHexString(digest.getValue());
  }

  /** Returns the options in {@code FAULTLINE_WORKER_OPTS}, which are the user's and unchecked. */
  public static List<String> environmentOptions() {
    return Stream.of(System.getenv().getOrDefault("FAULTLINE_WORKER_OPTS", "").split("\\s+"))
        .filter(each -> !each.isEmpty())
        .toList();
  }

  /** Returns the command of a worker. The environment's options override the scenario's. */
  ProcessBuilder worker(List<String> scenarioOptions) {
    String modules = String.join(",", JdkPatcherMain.MODULES);
    List<String> options = new ArrayList<>(OPTIONS);
    options.add("--limit-modules=" + modules);
    options.add(
        "--add-exports=java.base/"
            + InstrumentationHooks.class.getPackageName()
            + "=ALL-UNNAMED,"
            + modules);
    JdkPatcherMain.MODULES.forEach(
        module -> options.add("--patch-module=" + module + "=" + patches.resolve(module + ".jar")));
    options.addAll(scenarioOptions);
    options.addAll(environmentOptions());
    ProcessBuilder worker = java(options, WORKER_MAIN);
    worker
        .environment()
        .put(RewrittenClassCache.FOLDER_VARIABLE, patches.resolve("classes").toString());
    // A worker finds and prepares the same real servers as this JVM would.
    worker.environment().put("PATH", System.getenv().getOrDefault("PATH", ""));
    worker
        .environment()
        .put(ServerWorkspace.CACHE_VARIABLE, patches.resolveSibling("servers").toString());
    return worker;
  }

  private static ProcessBuilder java(List<String> options, String main) {
    ProcessBuilder builder = new ProcessBuilder(HOME.resolve("bin/java").toString());
    builder.command().addAll(options);
    builder
        .command()
        .addAll(
            List.of(
                "-cp",
                CODE.stream().map(Path::toString).collect(Collectors.joining(File.pathSeparator)),
                main));
    builder.environment().clear();
    builder.environment().put("LC_ALL", "C.UTF-8");
    return builder.directory(new File(EnvironmentInterceptors.WORKING_DIRECTORY));
  }

  /** Returns the jar or folder of a class. */
  public static Path location(Class<?> type) {
    return Path.of(URI.create(type.getProtectionDomain().getCodeSource().getLocation().toString()));
  }
}
