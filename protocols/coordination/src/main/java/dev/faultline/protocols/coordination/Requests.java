package dev.faultline.protocols.coordination;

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
import dev.faultline.protocols.coordination.Tree.Entry;
import java.util.Optional;

/** Decides on the requests of sessions: what is refused, what changes, and what is answered. */
final class Requests {
  private final Tree tree;
  private final Changes changes;

  Requests(Tree tree, Changes changes) {
    this.tree = tree;
    this.changes = changes;
  }

  Response serve(State session, Request request) {
    return switch (request) {
      case Create create -> create(create, create.ephemeral() ? session.number() : Tree.NOBODY);
      case Update update -> update(update);
      case Put put -> put(put);
      case Delete delete -> delete(delete);
      case Look look -> look(session, look);
      case FindAhead(EntryPath path) -> findAhead(session, path);
    };
  }

  private Response create(Create create, long owner) {
    if (!makeDirectory(create.path().parent())) {
      return new Refused(Reason.BELOW_EPHEMERAL);
    }
    EntryPath path =
        create.sequential() ? create.path().numbered(changes.revision() + 1) : create.path();
    if (tree.get(path) != null) {
      return new Refused(Reason.EXISTS);
    }
    changes.create(path, create.data(), owner);
    return new Made(path, changes.revision());
  }

  /** Sees to it that there is an entry which may have children; false when there can be none. */
  private boolean makeDirectory(EntryPath path) {
    Entry entry = tree.get(path);
    if (entry != null) {
      return entry.owner() == Tree.NOBODY;
    }
    boolean possible = makeDirectory(path.parent());
    if (possible) {
      changes.create(path, "", Tree.NOBODY);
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
    changes.set(update.path(), entry, update.data());
    return new Written(entry.version());
  }

  private Response put(Put put) {
    if (put.guard().isPresent() && tree.get(put.guard().get()) == null) {
      return new Refused(Reason.NO_GUARD);
    }
    if (tree.get(put.path()) != null) {
      return update(new Update(put.path(), put.data(), Optional.empty()));
    }
    Response made = create(new Create(put.path(), put.data(), false, false), Tree.NOBODY);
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
    changes.delete(delete.path());
    return new Removed();
  }

  private Response look(State session, Look look) {
    if (look.watching()) {
      changes.watch(session, look.at());
    }
    Entry entry = tree.get(look.at().path());
    if (entry == null) {
      return new Refused(Reason.NO_ENTRY);
    }
    return look.at().ofChildren()
        ? new Listed(entry.children())
        : new Found(entry.data(), entry.version());
  }

  /** Each waits for one other, so that a release wakes one and not a herd (recipes, "Locks"). */
  private Response findAhead(State session, EntryPath path) {
    Optional<EntryPath> ahead = tree.before(path);
    ahead.ifPresent(sibling -> changes.watch(session, Watch.entry(sibling)));
    return new Standing(tree.get(path) != null, ahead);
  }
}
