package dev.faultline.reality.kafka;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.logging.FileHandler;
import java.util.logging.Handler;
import java.util.logging.LogManager;
import java.util.logging.Logger;
import java.util.logging.SimpleFormatter;
import java.util.stream.Stream;
import org.apache.kafka.common.utils.AppInfoParser;

/** Measures the stories on real Kafka and on the simulator, and prints a Markdown table. */
public final class KafkaBenchmark {
  private KafkaBenchmark() {}

  /** Takes an empty folder for data and logs, and the stories to run; by default, all. */
  public static void main(String[] arguments) throws Exception {
    List<String> wanted = new ArrayList<>(List.of(arguments).subList(1, arguments.length));
    boolean simulatedOnly = wanted.remove("--simulated");
    List<String> known = Stream.of(Story.values()).map(Story::title).toList();
    if (!known.containsAll(wanted)) {
      System.err.println("benchmark: unknown story, expected " + String.join(", ", known));
      System.exit(64);
    }
    Path folder = Files.createDirectories(Path.of(arguments[0]).toAbsolutePath());
    logTo(folder.resolve("clients.log"));
    // A frozen child cannot notice that its parent is gone.
    Runtime.getRuntime().addShutdownHook(new Thread(KafkaBenchmark::killChildren));
    ComparisonTable.printHeader(AppInfoParser.getVersion());
    for (Story story : Story.values()) {
      if (wanted.isEmpty() || wanted.contains(story.title())) {
        List<Figures> real =
            simulatedOnly ? List.of() : RealRun.of(story, folder.resolve(story.title()));
        ComparisonTable.print(story, real, SimulatedRun.of(story));
      }
    }
  }

  private static void killChildren() {
    ProcessHandle.current().children().forEach(ProcessHandle::destroyForcibly);
  }

  private static void logTo(Path file) throws IOException {
    Jvm.useOneLineLogs();
    LogManager.getLogManager().reset();
    Handler handler = new FileHandler(file.toString());
    handler.setFormatter(new SimpleFormatter());
    Logger.getLogger("").addHandler(handler);
  }
}
