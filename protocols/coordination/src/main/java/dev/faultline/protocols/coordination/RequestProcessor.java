package dev.faultline.protocols.coordination;

import dev.faultline.protocols.coordination.DataTree.Entry;
import dev.faultline.protocols.coordination.Request.Create;
import dev.faultline.protocols.coordination.Request.Delete;
import dev.faultline.protocols.coordination.Request.FindAhead;
import dev.faultline.protocols.coordination.Request.Look;
import dev.faultline.protocols.coordination.Request.Put;
import dev.faultline.protocols.coordination.Request.Update;
import dev.faultline.protocols.coordination.Response.Found;
import dev.faultline.protocols.coordination.Response.Listed;
import dev.faultline.protocols.coordination.Response.Made;
import dev.faultline.protocols.coordination.Response.Reason;
import dev.faultline.protocols.coordination.Response.Refused;
import dev.faultline.protocols.coordination.Response.Removed;
import dev.faultline.protocols.coordination.Response.Standing;
import dev.faultline.protocols.coordination.Response.Written;
import dev.faultline.protocols.coordination.SessionTable.State;
import java.util.Optional;

/** Validates and executes the requests of sessions, and builds the responses. */
record RequestProcessor(DataTree tree, DataTreeMutator mutator) {
  Response serve(State session, Request request) {
    return switch (request) {
      case Create create ->
          create(create, create.ephemeral() ? session.number() : DataTree.NO_OWNER);
      case Update update -> update(update);
      case Put put -> put(put);
      case Delete delete -> delete(delete);
      case Look look -> read(session, look);
      case FindAhead(EntryPath path) -> findAhead(session, path);
    };
  }

  private Response create(Create create, long owner) {
    if (!ensureDirectory(create.path().parent())) {
      return new Refused(Reason.BELOW_EPHEMERAL);
    }
    EntryPath path =
        create.sequential() ? create.path().numbered(mutator.revision() + 1) : create.path();
    if (tree.get(path) != null) {
      return new Refused(Reason.EXISTS);
    }
    mutator.create(path, create.data(), owner);
    return new Made(path, mutator.revision());
  }

  /** Creates an entry and its ancestors if missing; returns false if one is ephemeral. */
  private boolean ensureDirectory(EntryPath path) {
    Entry entry = tree.get(path);
    if (entry != null) {
      return entry.owner() == DataTree.NO_OWNER;
    }
    boolean possible = ensureDirectory(path.parent());
    if (possible) {
      mutator.create(path, "", DataTree.NO_OWNER);
    }
    return possible;
  }

  private Response update(Update update) {
    Entry entry = tree.get(update.path());
    if (entry == null) {
      return new Refused(Reason.NO_ENTRY);
    }
    if (update.version().orElse(entry.version()) != entry.version()) {
      return new Refused(Reason.OTHER_VERSION);
    }
    mutator.set(update.path(), entry, update.data());
    return new Written(entry.version());
  }

  private Response put(Put put) {
    if (put.guard().isPresent() && tree.get(put.guard().get()) == null) {
      return new Refused(Reason.NO_GUARD);
    }
    if (tree.get(put.path()) != null) {
      return update(new Update(put.path(), put.data(), Optional.empty()));
    }
    Response made = create(new Create(put.path(), put.data(), false, false), DataTree.NO_OWNER);
    return made instanceof Made ? new Written(0) : made;
  }

  private Response delete(Delete delete) {
    Entry entry = tree.get(delete.path());
    if (entry == null) {
      return new Refused(Reason.NO_ENTRY);
    }

    if (entry.hasChildren()) {
      return new Refused(Reason.HAS_CHILDREN);
    }
    mutator.delete(delete.path());
    return new Removed();
  }

  private Response read(State session, Look look) {
    if (look.watching()) {
      mutator.watch(session, look.at());
    }
    Entry entry = tree.get(look.at().path());
    if (entry == null) {
      return new Refused(Reason.NO_ENTRY);
    }
    return look.at().ofChildren()
        ? new Listed(entry.children())
        : new Found(entry.data(), entry.version());
  }

  /**
   * Finds the sibling that precedes a path, and sets a watch on it. Each waiter watches only its
   * predecessor, to avoid the herd effect (ZooKeeper's recipes, "Locks").
   */
  private Response findAhead(State session, EntryPath path) {
    Optional<EntryPath> ahead = tree.before(path);
    ahead.ifPresent(sibling -> mutator.watch(session, Watch.entry(sibling)));
    return new Standing(tree.get(path) != null, ahead);
  }
}
