package dev.faultline.protocols.coordination.service;

import dev.faultline.history.Operation;
import dev.faultline.history.Outcome;
import dev.faultline.protocols.coordination.CoordinationFact.EntryCreated;
import dev.faultline.protocols.coordination.CoordinationFact.Step;
import dev.faultline.protocols.coordination.EntryPath;
import dev.faultline.protocols.coordination.Response;
import dev.faultline.protocols.coordination.Response.Found;
import dev.faultline.protocols.coordination.Response.Listed;
import dev.faultline.protocols.coordination.Response.Made;
import dev.faultline.protocols.coordination.Response.Reason;
import dev.faultline.protocols.coordination.Response.Refused;
import dev.faultline.protocols.coordination.Response.Removed;
import dev.faultline.protocols.coordination.Response.Written;
import dev.faultline.protocols.coordination.service.TreeOperation.Await;
import dev.faultline.protocols.coordination.service.TreeOperation.Children;
import dev.faultline.protocols.coordination.service.TreeOperation.Create;
import dev.faultline.protocols.coordination.service.TreeOperation.Delete;
import dev.faultline.protocols.coordination.service.TreeOperation.Elect;
import dev.faultline.protocols.coordination.service.TreeOperation.GetData;
import dev.faultline.protocols.coordination.service.TreeOperation.Join;
import dev.faultline.protocols.coordination.service.TreeOperation.Leave;
import dev.faultline.protocols.coordination.service.TreeOperation.Members;
import dev.faultline.protocols.coordination.service.TreeOperation.SetData;
import dev.faultline.protocols.coordination.service.TreeOperation.SetDataIf;
import dev.faultline.protocols.coordination.service.TreeOperation.WatchChildren;
import dev.faultline.protocols.coordination.service.TreeOperation.WatchEntry;
import dev.faultline.protocols.coordination.service.TreeResult.Answered;
import dev.faultline.protocols.coordination.service.TreeResult.Deposed;
import dev.faultline.protocols.coordination.service.TreeResult.Group;
import dev.faultline.protocols.coordination.service.TreeResult.Led;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;

/**
 * An operation whose result depends on the entry at {@code path}, with its sequential
 * specification.
 */
record DataTreeOperationSpec(Operation operation, EntryPath path, TreeResult result) {
  static List<DataTreeOperationSpec> byCompletion(List<Operation> history) {
    List<DataTreeOperationSpec> calls = new ArrayList<>();
    for (Operation operation : history) {
      if (operation.outcome() instanceof Outcome.Ok<?>(TreeResult result)) {
        pathOf((TreeOperation) operation.operation())
            .ifPresent(path -> calls.add(new DataTreeOperationSpec(operation, path, result)));
      }
    }
    calls.sort(
        Comparator.comparing(
            DataTreeOperationSpec::operation,
            Comparator.comparingLong(Operation::completed).thenComparingLong(Operation::id)));
    return calls;
  }

  private static Optional<EntryPath> pathOf(TreeOperation request) {
    return switch (request) {
      case Create create -> Optional.of(create.path());
      case SetData set -> Optional.of(set.path());
      case SetDataIf set -> Optional.of(set.path());
      case Delete delete -> Optional.of(delete.path());
      case GetData get -> Optional.of(get.path());
      case Children list -> Optional.of(list.path());
      case WatchEntry watch -> Optional.of(watch.path());
      case WatchChildren watch -> Optional.of(watch.path());
      case Members members -> Optional.of(DataTreeClient.GROUPS.child(members.group()));
      case Elect elect -> Optional.of(ElectionAttempt.ELECTIONS.child(elect.election()));
      case Await await -> Optional.empty();
      case Join join -> Optional.empty();
      case Leave leave -> Optional.empty();
    };
  }

  boolean isWrite() {
    return result instanceof Answered(Response response)
        ? response instanceof Made || response instanceof Written || response instanceof Removed
        : !(result instanceof Group);
  }

  /** Returns the revision of its change, if the result names it. */
  Optional<Long> revision() {
    return switch (result) {
      case Answered(Made made) -> Optional.of(made.revision());
      case Led led -> Optional.of(led.epoch());
      case Deposed deposed -> Optional.of(deposed.epoch());
      default -> Optional.empty();
    };
  }

  /** Returns whether this is the change that the operation requested. */
  boolean requested(Step step) {
    return operation.operation() instanceof Elect
        ? step instanceof EntryCreated created && created.path().parent().equals(path)
        : RequestedTreeChange.of(operation)
            .filter(RequestedTreeChange.causesOf(step)::contains)
            .isPresent();
  }

  /** Returns whether a single copy of the tree at this revision would return the result. */
  boolean fits(VersionedDataTree tree, long revision) {
    return result.equals(expectedResult(tree, revision));
  }

  TreeResult expectedResult(VersionedDataTree tree, long revision) {
    return switch (result) {
      case Answered answered -> new Answered(expected(tree, revision));
      case Group group -> new Group(new Listed(tree.children(path, revision)).dataOfChildren());
      default -> result; // The invariants check who may lead.
    };
  }

  private Response expected(VersionedDataTree tree, long revision) {
    if (operation.operation() instanceof Create create) {
      return expectedOfCreate(create, tree, revision);
    }
    VersionedDataTree.Entry entry = tree.get(path, revision).orElse(null);
    if (entry == null) {
      return new Refused(Reason.NO_ENTRY);
    }
    return switch (operation.operation()) {
      case SetData set -> expectedOfSetData(set, entry);
      case SetDataIf set -> expectedOfSetData(set.asSetData(), entry);
      case Delete delete ->
          tree.children(path, revision).isEmpty()
              ? new Removed()
              : new Refused(Reason.HAS_CHILDREN);
      case Children list -> new Listed(tree.children(path, revision));
      case WatchChildren watch -> new Listed(tree.children(path, revision));
      default -> new Found(entry.data(), entry.version());
    };
  }

  private static Response expectedOfSetData(SetData set, VersionedDataTree.Entry entry) {
    return set.version().orElse(entry.version()) == entry.version()
        ? new Written(entry.version() + 1)
        : new Refused(Reason.OTHER_VERSION);
  }

  private Response expectedOfCreate(Create create, VersionedDataTree tree, long revision) {
    for (EntryPath above = path.parent(); !above.isRoot(); above = above.parent()) {
      if (tree.get(above, revision).filter(VersionedDataTree.Entry::isEphemeral).isPresent()) {
        return new Refused(Reason.BELOW_EPHEMERAL);
      }
    }
    EntryPath name = create.sequential().orElse(false) ? path.numbered(revision + 1) : path;
    return tree.get(name, revision).isPresent()
        ? new Refused(Reason.EXISTS)
        : new Made(name, revision + 1);
  }
}
