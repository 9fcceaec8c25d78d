package dev.faultline.reports.plot;

import dev.faultline.reports.plot.ParallelTasks.Task;
import java.awt.AWTError;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CancellationException;
import java.util.function.Consumer;
import org.jfree.chart.JFreeChart;
import org.jspecify.annotations.Nullable;

/**
 * The image files of several charts. The calling thread builds the charts, because a run's figures
 * are not thread-safe until they have been computed, and other threads render them.
 */
public final class ChartFiles {
  private final String title;
  private final ParallelTasks tasks;

  /** For each chart, the contents of its files by their names. */
  private final List<Task<Map<String, byte[]>>> charts = new ArrayList<>();

  private @Nullable ReportException failure;

  /** Lets {@code builder} add the charts. If that fails, {@link #write} throws the exception. */
  public ChartFiles(String title, ParallelTasks tasks, Consumer<ChartFiles> builder) {
    this.title = title;
    this.tasks = tasks;
    try {
      requireFonts(ChartFiles::measureText);
      drawing(() -> builder.accept(this));
    } catch (ReportException e) {
      failure = e;
    }
  }

  /** Starts loading the fonts, so that the first chart need not wait for them. */
  public static void loadFonts(ParallelTasks tasks) {
    // A failure happens again, and is reported, when a chart needs the fonts.
    tasks.start(ChartFiles::measureText);
  }

  public void add(String name, Optional<ChartWithHeight> chart) {
    chart.ifPresent(present -> add(name, present));
  }

  public void add(String name, ChartWithHeight chart) {
    if (!chart.isEmpty()) {
      add(name, chart, chart.height());
    }
  }

  public void add(String name, JFreeChart chart, int height) {
    // One task renders both images, because drawing changes a chart's axes.
    charts.add(
        tasks.start(() -> {
          Map<String, byte[]> files = new LinkedHashMap<>();
          files.put(name + ".png", ChartImage.png(chart, height));
          files.put(name + ".svg", ChartImage.svg(chart, title + ": " + name, height));
          return files;
        }));
  }

  /**
   * Waits for the images and writes them.
   *
   * @param directory created if it does not exist
   * @return the files, in the order of the charts
   * @throws ReportException if a chart cannot be drawn or written; no file was touched unless
   *     writing itself failed
   */
  public List<Path> write(Path directory) {
    if (failure != null) {
      throw failure;
    }
    Map<String, byte[]> files = new LinkedHashMap<>();
    drawing(() -> charts.forEach(chart -> files.putAll(chart.get())));
    List<Path> written = new ArrayList<>();
    try {
      Files.createDirectories(directory);
      for (Map.Entry<String, byte[]> file : files.entrySet()) {
        written.add(Files.write(directory.resolve(file.getKey()), file.getValue()));
      }
    } catch (IOException e) {
      throw new ReportException("the charts cannot be written to " + directory + ": " + e, e);
    }
    return List.copyOf(written);
  }

  private static void drawing(Runnable work) {
    try {
      work.run();
    } catch (CancellationException e) {
      throw e;
    } catch (RuntimeException | LinkageError | InternalError | AWTError e) {
      // Errors are caught too: an incomplete AWT must not cost the user the verdict.
      throw new ReportException("no charts: drawing them failed with " + e, e);
    }
  }

  /**
   * Throws a {@link ReportException} if the probe cannot use fonts. Many kinds of error are caught,
   * because the fonts, the library that finds them or the library that reads them may be missing. A
   * JDK whose own font configuration names absent files throws a plain {@link Error}.
   */
  public static void requireFonts(Runnable probe) {
    try {
      probe.run();
    } catch (OutOfMemoryError e) {
      throw e;
    } catch (RuntimeException | Error e) {
      throw new ReportException(
          "no charts: Java finds no fonts on this machine;"
              + " install fontconfig and a font, for example DejaVu",
          e,
          /* lacksFonts= */ true);
    }
  }

  private static double measureText() {
    return LabelTextFitter.width("text", ChartStyle.LABEL_FONT);
  }
}
