package dev.faultline.reality.kafka;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.text.DecimalFormat;
import java.text.DecimalFormatSymbols;
import java.text.NumberFormat;
import java.util.List;
import java.util.Locale;
import java.util.logging.FileHandler;
import java.util.logging.Handler;
import java.util.logging.LogManager;
import java.util.logging.Logger;
import java.util.logging.SimpleFormatter;
import java.util.stream.Stream;
import org.apache.kafka.common.utils.AppInfoParser;

/** Measures the stories on real Kafka and prints a Markdown table. */
public final class KafkaBenchmark {
  private KafkaBenchmark() {}

  /** Takes an empty folder for data and logs, and the stories to run; by default, all. */
  public static void main(String[] arguments) throws Exception {
    List<String> wanted = List.of(arguments).subList(1, arguments.length);
    List<String> known = Stream.of(Story.values()).map(Story::title).toList();
    if (!known.containsAll(wanted)) {
      System.err.println("benchmark: unknown story, expected " + String.join(", ", known));
      System.exit(64);
    }
    Path folder = Files.createDirectories(Path.of(arguments[0]).toAbsolutePath());
    logTo(folder.resolve("clients.log"));
    // A frozen child cannot notice that its parent is gone.
    Runtime.getRuntime().addShutdownHook(new Thread(KafkaBenchmark::killChildren));
    System.out.printf(
        "| story | figure | Kafka %s | range | trials |\n|---|---|--:|--:|--:|\n",
        AppInfoParser.getVersion());
    for (Story story : Story.values()) {
      if (wanted.isEmpty() || wanted.contains(story.title())) {
        print(story, RealRun.of(story, folder.resolve(story.title())));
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

  private static void print(Story story, List<Figures> trials) {
    for (Figure figure : Figure.values()) {
      Summary.of(trials, figure).ifPresent(real -> System.out.print(line(story, figure, real)));
    }
  }

  private static String line(Story story, Figure figure, Summary real) {
    NumberFormat number = new DecimalFormat("0.##", DecimalFormatSymbols.getInstance(Locale.ROOT));
    return "| %s | %s | %s | %s to %s | %s |\n"
        .formatted(
            story.title(),
            figure.title,
            number.format(real.median()),
            number.format(real.min()),
            number.format(real.max()),
            real.trials());
  }
}
