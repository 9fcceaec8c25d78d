package dev.faultline.reports.page;

import dev.faultline.reports.anomaly.HistoryCheckView;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.stream.Collectors;

/** Writes {@code report.html}, a self-contained file that needs no network. */
public final class ReportPage {
  public static final String FILE = "report.html";

  private ReportPage() {}

  /** Writes the page for one run, or for several that the reader can switch between. */
  public static void write(Path file, String title, List<PackedRun> runs) throws IOException {
    write(
        file,
        new ReportPageData(
            ReportPageData.FORMAT, runs.getFirst().program(), title, Optional.empty()),
        runs);
  }

  /** Writes a page that opens with an overview, whose rows may lead to these runs. */
  public static void write(
      Path file, String title, String program, Overview overview, List<PackedRun> runs)
      throws IOException {
    write(
        file,
        new ReportPageData(ReportPageData.FORMAT, program, title, Optional.of(overview)),
        runs);
  }

  private static void write(Path file, ReportPageData head, List<PackedRun> runs)
      throws IOException {
    String about = JsonValues.text(head);
    String data =
        runs.stream()
            .map(PackedRun::json)
            .collect(
                Collectors.joining(
                    ",", about.substring(0, about.length() - 1) + ",\"runs\":[", "]}"));
    Files.writeString(file, page(head.title(), data), StandardCharsets.UTF_8);
  }

  /** Returns the page for a history file. It has the findings' operations and no others. */
  public static String of(HistoryCheckView check, String program) {
    String title = check.file();
    return page(
        title,
        JsonValues.text(new ReportPageData.History(ReportPageData.FORMAT, program, title, check)));
  }

  /** Returns the page of {@code --watch}, which gets its data from the server that sent it. */
  public static String ofWatch() {
    return page("Faultline", "{\"watch\":true}");
  }

  /**
   * Builds the HTML page around the JSON data. Every {@code <} in the data is escaped so that it
   * cannot close the script element; this is safe because JSON has that character only in strings.
   * The page includes the licence texts of the bundled libraries, as those licences require.
   */
  private static String page(String title, String data) {
    return String.format(
        Locale.ROOT,
        """
        <!doctype html>
        <html lang="en">
        <head>
        <meta charset="utf-8">
        <meta name="viewport" content="width=device-width, initial-scale=1">
        <title>%s</title>
        <style>%s</style>
        </head>
        <body>
        <noscript>This page needs JavaScript.</noscript>
        <script type="application/json" id="data">%s</script>
        <script>%s</script>
        <script type="text/plain" id="licences">%s</script>
        </body>
        </html>
        """,
        escaped(title),
        resource("page.css"),
        data.replace("<", "\\u003c"),
        resource("page.js"),
        resource("LICENSES.txt"));
  }

  private static String escaped(String text) {
    return text.replace("&", "&amp;").replace("<", "&lt;").replace(">", "&gt;");
  }

  private static String resource(String name) {
    try (InputStream in = ReportPage.class.getResourceAsStream(name)) {
      if (in == null) {
        throw new IllegalStateException("missing resource " + name);
      }
      return new String(in.readAllBytes(), StandardCharsets.UTF_8);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }
}
