package dev.faultline.reports.page;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

/**
 * The first screen of a page about many runs: of a comparison, a sweep or a campaign.
 *
 * @param verdict the first word or words of the command's output
 * @param context the sentences below the conclusion
 * @param command repeats all of it
 * @param notes the labelled rows of the command's output
 */
public record Overview(
    String verdict,
    String conclusion,
    List<String> context,
    String command,
    List<Table> tables,
    List<Note> notes,
    List<Chart> charts) {
  public Overview {
    context = List.copyOf(context);
    tables = List.copyOf(tables);
    notes = List.copyOf(notes);
    charts = List.copyOf(charts);
  }

  /**
   * A table whose first column names its rows.
   *
   * @param isMain whether it precedes the notes
   */
  public record Table(
      String title, List<String> headings, List<Row> rows, List<String> legend, boolean isMain) {}

  /**
   * A row of a table.
   *
   * @param run the label of its run on the same page; empty for none
   * @param command repeats its run; empty for none
   */
  public record Row(List<String> cells, String run, String command) {
    public static Row of(List<String> cells) {
      return new Row(cells, "", "");
    }
  }

  public record Note(String label, List<String> texts) {}

  /** A chart as an SVG document, which the page embeds as an image. */
  public record Chart(String name, String svg) {
    /** Reads the SVG files among these, in their order. */
    public static List<Chart> readAll(List<Path> files) throws IOException {
      List<Chart> charts = new ArrayList<>();
      for (Path file : files) {
        String name = String.valueOf(file.getFileName());
        if (name.endsWith(".svg")) {
          charts.add(new Chart(name, Files.readString(file)));
        }
      }
      return charts;
    }
  }

  public Overview withCharts(List<Chart> drawn) {
    return new Overview(verdict, conclusion, context, command, tables, notes, drawn);
  }
}
