package dev.faultline.output.terminal;

import static dev.faultline.output.terminal.Rows.pad;

import dev.faultline.campaign.tolerance.Cell;
import dev.faultline.campaign.tolerance.Row;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.function.UnaryOperator;

/** Formats the table of {@code tolerates}, with one row per assumption. */
public final class ToleranceMatrix {
  private static final int NAME = 29;
  private static final int WORDS = 15;
  private static final int SAFE = 10;
  private static final int SERVED = 10;
  private static final String NOTHING = "-";

  private final TerminalStyle ink;
  private final StringBuilder text = new StringBuilder();

  private ToleranceMatrix(TerminalStyle ink) {
    this.ink = ink;
  }

  public static String of(List<Row> rows, TerminalStyle ink) {
    ToleranceMatrix matrix = new ToleranceMatrix(ink);
    matrix.write(rows);
    return matrix.text.toString();
  }

  private void write(List<Row> rows) {
    int half = WORDS + SAFE + SERVED;
    line(pad("", NAME) + pad("inside the budget", half) + "just beyond it");
    String headings = pad("", WORDS) + pad("safe", SAFE) + pad("available", SERVED);
    line(pad("", NAME) + headings + headings);
    for (Row row : rows) {
      line(
          pad(row.assumption().name(), NAME)
              + cell(row.inside(), ink::bad, "nothing")
              + cell(row.beyond(), ink::doubtful, "no bound"));
    }
  }

  private String cell(Optional<Cell> cell, UnaryOperator<String> broken, String none) {
    if (cell.isEmpty()) {
      return pad(none, WORDS) + pad(NOTHING, SAFE) + pad(NOTHING, SERVED);
    }
    Cell found = cell.get();
    return pad(found.condition().words(), WORDS) + safe(found, broken) + served(found, broken);
  }

  private static String safe(Cell cell, UnaryOperator<String> broken) {
    if (cell.unsafe() == 0) {
      return cell.undecided() == 0
          ? pad("yes", SAFE)
          : pad("? " + cell.undecided() + "/" + cell.seeds(), SAFE);
    }
    return broken.apply("NO") + pad(" " + cell.unsafe() + "/" + cell.seeds(), SAFE - 2);
  }

  private static String served(Cell cell, UnaryOperator<String> broken) {
    String share = String.format(Locale.ROOT, "%.0f %%", Math.floor(cell.availability() * 100));
    return cell.unserved() == 0
        ? pad(share, SERVED)
        : broken.apply("NO") + pad(", " + share, SERVED - 2);
  }

  private void line(String line) {
    text.append(ink.legible(("  " + line).stripTrailing())).append('\n');
  }
}
