package dev.faultline.protocols.coordination.service;

import dev.faultline.check.Model;
import dev.faultline.check.Validation;
import dev.faultline.protocols.coordination.EntryPath;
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
import dev.faultline.random.Distribution;
import dev.faultline.service.Chooser;
import dev.faultline.service.FactAwareService;
import dev.faultline.service.Service;
import dev.faultline.service.Service.Kind;
import dev.faultline.values.Share;
import java.time.Duration;
import java.util.List;
import java.util.Optional;

/** The service {@code tree}. Generated operations use one entry per key, with two children. */
public final class DataTreeService implements Service, FactAwareService {
  public static final String NAME = "tree";

  private static final EntryPath QUEUE = new EntryPath("/queue/item");

  private static final List<Kind> KINDS =
      List.of(
          Kind.writing("create", Create.class, new Share(0.1), DataTreeService::create),
          Kind.writing(
              "setData",
              SetData.class,
              new Share(0.15),
              choose -> new SetData(any(choose), choose.unique(), Optional.empty())),
          Kind.writing(
              "setDataIf",
              SetDataIf.class,
              Share.NONE,
              choose -> new SetDataIf(any(choose), choose.unique(), choose.number(3) - 1)),
          Kind.writing("delete", Delete.class, new Share(0.1), choose -> new Delete(leaf(choose))),
          Kind.reading(
              "getData", GetData.class, new Share(0.3), choose -> new GetData(any(choose))),
          Kind.reading(
              "children", Children.class, new Share(0.05), choose -> new Children(top(choose))),
          Kind.reading(
              "watch", WatchEntry.class, new Share(0.1), choose -> new WatchEntry(any(choose))),
          Kind.reading(
              "watchChildren",
              WatchChildren.class,
              new Share(0.05),
              choose -> new WatchChildren(top(choose))),
          Kind.writing(
              "elect",
              Elect.class,
              new Share(0.06),
              choose -> new Elect(choose.key(), choose.work())),
          Kind.writing(
              "await",
              Await.class,
              Share.NONE,
              choose -> new Await(choose.key(), (int) choose.number(2))),
          Kind.writing("join", Join.class, new Share(0.03), choose -> new Join(choose.key())),
          Kind.writing("leave", Leave.class, new Share(0.03), choose -> new Leave(choose.key())),
          Kind.reading(
              "members", Members.class, new Share(0.03), choose -> new Members(choose.key())));

  private static Create create(Chooser choose) {
    Optional<Boolean> ephemeral = choose.number(2) == 2 ? Optional.of(true) : Optional.empty();
    boolean sequential = choose.number(10) == 10;
    return new Create(
        sequential ? QUEUE : leaf(choose),
        Optional.of(choose.unique()),
        ephemeral,
        sequential ? Optional.of(true) : Optional.empty());
  }

  private static EntryPath top(Chooser choose) {
    return EntryPath.ROOT.child(choose.key());
  }

  private static EntryPath leaf(Chooser choose) {
    return top(choose).child(choose.number(2) == 1 ? "a" : "b");
  }

  private static EntryPath any(Chooser choose) {
    return choose.number(2) == 1 ? top(choose) : leaf(choose);
  }

  @Override
  public String name() {
    return NAME;
  }

  @Override
  public String about() {
    return "A tree of entries with sessions and watches, and elections, barriers and groups on top.";
  }

  @Override
  public List<Kind> kinds() {
    return KINDS;
  }

  @Override
  public boolean refuses() {
    return true;
  }

  /** Returns no model: session expiry deletes entries, and the history does not record that. */
  @Override
  public Optional<Model<?, ?, ?>> model() {
    return Optional.empty();
  }

  @Override
  public Validation linearizability() {
    return new DataTreeLinearizabilityCheck();
  }

  @Override
  public Optional<Distribution> usualWork() {
    return Optional.of(new Distribution.Exponential(Duration.ofMillis(10)));
  }
}
