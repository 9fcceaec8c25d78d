package dev.faultline.protocols.coordination.service;

import dev.faultline.protocols.coordination.Response;
import dev.faultline.protocols.coordination.service.TreeOperation.Create;
import dev.faultline.protocols.coordination.service.TreeOperation.SetData;
import dev.faultline.protocols.coordination.service.TreeOperation.SetDataIf;
import java.util.Locale;

/** Describes an operation and its result: {@code getData /config: db1, version 0}. */
final class DataTreeOperationFormatter {
  private DataTreeOperationFormatter() {}

  static String of(DataTreeOperationSpec call) {
    Record request = call.operation().operation();
    String kind = new DataTreeService().kind(request).name();
    return kind + " " + call.path() + arguments(request) + ": " + result(call.result());
  }

  private static String arguments(Record request) {
    return switch (request) {
      case Create create ->
          assigned(create.data().orElse(""))
              + (create.ephemeral().orElse(false) ? ", ephemeral" : "")
              + (create.sequential().orElse(false) ? ", sequential" : "");
      case SetData set ->
          assigned(set.data()) + set.version().map(version -> " if version " + version).orElse("");
      case SetDataIf set -> arguments(set.asSetData());
      default -> "";
    };
  }

  static String result(TreeResult result) {
    return switch (result) {
      case TreeResult.Answered(Response response) -> response(response);
      case TreeResult.Led(long epoch) -> "led in epoch " + epoch;
      case TreeResult.Deposed(long epoch) -> "deposed in epoch " + epoch;
      case TreeResult.Group group -> group.members().toString();
      case TreeResult.Done() -> "done";
    };
  }

  private static String response(Response response) {
    return switch (response) {
      case Response.Made made -> "created " + made.path();
      case Response.Written(long version) -> "version " + version;
      case Response.Found(String data, long version) ->
          (data.isEmpty() ? "no data" : data) + ", version " + version;
      case Response.Listed listed ->
          listed.children().stream()
              .map(child -> child.name() + assigned(child.data()))
              .toList()
              .toString();
      case Response.Refused refused ->
          "refused, " + refused.reason().name().toLowerCase(Locale.ROOT).replace('_', ' ');
      default -> "done";
    };
  }

  private static String assigned(String data) {
    return data.isEmpty() ? "" : " = " + data;
  }
}
