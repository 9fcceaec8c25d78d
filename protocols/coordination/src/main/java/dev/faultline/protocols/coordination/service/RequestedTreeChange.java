package dev.faultline.protocols.coordination.service;

import dev.faultline.history.Operation;
import dev.faultline.protocols.coordination.CoordinationFact.EntryChanged;
import dev.faultline.protocols.coordination.CoordinationFact.EntryCreated;
import dev.faultline.protocols.coordination.CoordinationFact.EntryDeleted;
import dev.faultline.protocols.coordination.CoordinationFact.Step;
import dev.faultline.protocols.coordination.EntryPath;
import dev.faultline.protocols.coordination.service.TreeOperation.Create;
import dev.faultline.protocols.coordination.service.TreeOperation.Delete;
import dev.faultline.protocols.coordination.service.TreeOperation.SetData;
import dev.faultline.protocols.coordination.service.TreeOperation.SetDataIf;
import java.util.List;
import java.util.Optional;

/** What a write asks for. It matches operations with the changes that leaders report. */
record RequestedTreeChange(Kind kind, EntryPath path, String data, boolean isEphemeral) {
  enum Kind {
    CREATE,
    CREATE_SEQUENTIAL,
    SET,
    DELETE
  }

  /** Returns the request of a {@code create}, {@code setData} or {@code delete}. */
  static Optional<RequestedTreeChange> of(Operation operation) {
    return switch (operation.operation()) {
      case Create create ->
          Optional.of(
              new RequestedTreeChange(
                  create.sequential().orElse(false) ? Kind.CREATE_SEQUENTIAL : Kind.CREATE,
                  create.path(),
                  create.data().orElse(""),
                  create.ephemeral().orElse(false)));
      case SetData set ->
          Optional.of(new RequestedTreeChange(Kind.SET, set.path(), set.data(), false));
      case SetDataIf set ->
          Optional.of(new RequestedTreeChange(Kind.SET, set.path(), set.data(), false));
      case Delete delete ->
          Optional.of(new RequestedTreeChange(Kind.DELETE, delete.path(), "", false));
      default -> Optional.empty();
    };
  }

  /** Returns the requests that would cause this change. */
  static List<RequestedTreeChange> causesOf(Step step) {
    return switch (step) {
      case EntryCreated created -> creations(created);
      case EntryChanged changed ->
          List.of(new RequestedTreeChange(Kind.SET, changed.path(), changed.data(), false));
      case EntryDeleted deleted ->
          List.of(new RequestedTreeChange(Kind.DELETE, deleted.path(), "", false));
      default -> List.of();
    };
  }

  private static List<RequestedTreeChange> creations(EntryCreated created) {
    boolean isEphemeral = created.owner() != 0;
    RequestedTreeChange plain =
        new RequestedTreeChange(Kind.CREATE, created.path(), created.data(), isEphemeral);
    String text = created.path().text();
    String suffix = EntryPath.ROOT.numbered(created.revision()).name();
    if (!text.endsWith(suffix)) {
      return List.of(plain);
    }
    EntryPath prefix = new EntryPath(text.substring(0, text.length() - suffix.length()));
    return List.of(
        plain,
        new RequestedTreeChange(Kind.CREATE_SEQUENTIAL, prefix, created.data(), isEphemeral));
  }
}
