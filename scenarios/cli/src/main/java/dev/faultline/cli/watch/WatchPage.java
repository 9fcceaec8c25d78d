package dev.faultline.cli.watch;

import dev.faultline.output.record.JsonHelpers;
import dev.faultline.reports.page.ReportPage;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;

/**
 * What the page of {@code --watch} shows. Its JSON is defined in {@code reports/page/src/watch}.
 *
 * @param result the latest result, which stays while a run is in progress or has an error
 * @param running the change that started the run in progress
 * @param error what the latest run printed, if it ended without a result
 */
record WatchPage(Optional<Result> result, Optional<String> running, Optional<String> error) {
  static final WatchPage EMPTY =
      new WatchPage(Optional.empty(), Optional.empty(), Optional.empty());

  /**
   * The result of a run.
   *
   * @param id differs from that of any other result, even of another process on the same port
   * @param files the report by name, if there is one; the next run replaces it on the disk
   */
  record Result(
      String id, String output, Optional<FigureChanges> changes, Map<String, byte[]> files) {}

  WatchPage running(String cause) {
    return new WatchPage(result, Optional.of(cause), Optional.empty());
  }

  WatchPage withError(String output) {
    return new WatchPage(result, Optional.empty(), Optional.of(output));
  }

  /** Returns the page of a new result, with the report of the first folder that has one. */
  WatchPage withResult(String output, Optional<FigureChanges> changes, List<Path> folders) {
    Map<String, byte[]> files =
        folders.stream()
            .map(WatchPage::read)
            .filter(each -> !each.isEmpty())
            .findFirst()
            .orElse(Map.of());
    Result next = new Result(UUID.randomUUID().toString(), output, changes, files);
    return new WatchPage(Optional.of(next), Optional.empty(), Optional.empty());
  }

  private static Map<String, byte[]> read(Path folder) {
    try {
      return Map.of(ReportPage.FILE, Files.readAllBytes(folder.resolve(ReportPage.FILE)));
    } catch (IOException none) {
      return Map.of();
    }
  }

  Optional<byte[]> file(String name) {
    return result.flatMap(each -> Optional.ofNullable(each.files().get(name)));
  }

  String json() {
    return JsonHelpers.document(json -> {
      running.ifPresent(cause -> json.writeStringProperty("running", cause));
      error.ifPresent(text -> json.writeStringProperty("error", text));
      result.ifPresent(each -> {
        json.writeObjectPropertyStart("result");
        json.writeStringProperty("id", each.id());
        json.writeStringProperty("output", each.output());
        JsonHelpers.strings(
            json, "changes", each.changes().map(FigureChanges::lines).orElse(List.of()));
        JsonHelpers.strings(json, "files", List.copyOf(each.files().keySet()));
        json.writeEndObject();
      });
    });
  }
}
