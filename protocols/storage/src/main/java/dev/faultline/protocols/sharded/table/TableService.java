package dev.faultline.protocols.sharded.table;

import dev.faultline.check.HistoryChecker;
import dev.faultline.check.Model;
import dev.faultline.history.Operation;
import dev.faultline.protocols.sharded.config.TableSettings;
import dev.faultline.protocols.sharded.table.TableOperation.CompareAndSet;
import dev.faultline.protocols.sharded.table.TableOperation.Delete;
import dev.faultline.protocols.sharded.table.TableOperation.Get;
import dev.faultline.protocols.sharded.table.TableOperation.GetRow;
import dev.faultline.protocols.sharded.table.TableOperation.MultiGet;
import dev.faultline.protocols.sharded.table.TableOperation.Put;
import dev.faultline.protocols.sharded.table.TableOperation.Scan;
import dev.faultline.protocols.sharded.table.TableOperation.Write;
import dev.faultline.service.Chooser;
import dev.faultline.service.MultiPartOperationChecker;
import dev.faultline.service.MultiPartOperationService;
import dev.faultline.service.Service;
import dev.faultline.values.Share;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** The service {@code table}. Each cell is a register; queries over several are not snapshots. */
public final class TableService implements Service, MultiPartOperationService {
  public static final String NAME = "table";

  private final Optional<TableSettings> settings;
  private final List<Kind> kinds;

  /** Creates the installed service, which infers the columns and preloaded rows from a history. */
  public TableService() {
    settings = Optional.empty();
    kinds = kindsFor(TableSettings.DEFAULT);
  }

  public TableService(TableSettings table) {
    settings = Optional.of(table);
    kinds = kindsFor(table);
  }

  private static List<Kind> kindsFor(TableSettings table) {
    return List.of(
        Kind.reading(
            "get",
            Get.class,
            new Share(0.4),
            choose -> new Get(choose.key(), column(choose, table))),
        Kind.writing(
            "put",
            Put.class,
            new Share(0.3),
            choose -> new Put(choose.key(), column(choose, table), choose.unique())),
        Kind.writing(
            "delete",
            Delete.class,
            new Share(0.05),
            choose -> new Delete(choose.key(), column(choose, table))),
        Kind.writing(
            "cas",
            CompareAndSet.class,
            new Share(0.1),
            choose ->
                new CompareAndSet(
                    choose.key(), column(choose, table), choose.lastWritten(), choose.unique())),
        Kind.reading("get-row", GetRow.class, new Share(0.05), choose -> new GetRow(choose.key())),
        Kind.reading("scan", Scan.class, new Share(0.05), choose -> scan(choose, table)),
        Kind.reading(
            "multi-get", MultiGet.class, new Share(0.05), choose -> multiGet(choose, table)));
  }

  private static String column(Chooser choose, TableSettings table) {
    return table.columns().get((int) choose.number(table.columns().size()) - 1);
  }

  private static Scan scan(Chooser choose, TableSettings table) {
    int first = PreloadedRows.rowNumber(choose.key());
    return new Scan("k" + first, "k" + (first + table.scanLength()), column(choose, table));
  }

  private static MultiGet multiGet(Chooser choose, TableSettings table) {
    List<String> keys = new ArrayList<>(List.of(choose.key()));
    while (keys.size() < table.multiGetKeys()) {
      keys.add(choose.otherKey());
    }
    return new MultiGet(keys, column(choose, table));
  }

  @Override
  public String name() {
    return NAME;
  }

  @Override
  public String about() {
    return "A table of rows and columns, with reads and writes of one cell, row reads, scans and multi-gets.";
  }

  @Override
  public List<Kind> kinds() {
    return kinds;
  }

  @Override
  public Optional<Model<?, ?, ?>> model() {
    return Optional.empty();
  }

  @Override
  public Optional<Class<?>> resultType() {
    return Optional.of(TableResult.class);
  }

  @Override
  public List<HistoryChecker> checkers() {
    return List.of(new MultiPartOperationChecker(this));
  }

  @Override
  public Optional<String> written(Record operation) {
    return operation instanceof Delete ? Optional.empty() : Service.super.written(operation);
  }

  @Override
  public Parts decompose(List<Operation> history) {
    return new QueryHistoryRewriter(history, settings).parts();
  }

  @Override
  public Record readOf(Record write) {
    Write cell = (Write) write;
    return new Get(cell.key(), cell.column());
  }
}
